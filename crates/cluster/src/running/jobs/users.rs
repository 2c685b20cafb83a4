//! Logins, and commands for users: `--user`, `user get --detail` and `auth enable`.

use super::{Step, auth, body};
use crate::call::{Answer, AnswerBody};
use crate::client::ClientError;
use crate::environment::Outside;
use crate::program::{End, ProgramError};
use crate::running::{ClientProgram, Progress, Reply, To};
use quorum_kv::{AuthRequest, AuthResponse, Credentials, KvError, ResponseBody, UserRole};
use std::vec::IntoIter;

/// The time limit of a login, in microseconds (etcdctl's `--dial-timeout`).
const LOGIN_US: u64 = 2_000_000;

impl ClientProgram {
    /// Asks for a token, before everything else or `again`.
    pub(in crate::running) fn log_in(&mut self, out: &mut Outside, again: bool) {
        let Some(login) = &self.program.user else {
            return;
        };
        let call = auth(AuthRequest::Authenticate(Credentials {
            name: login.name.clone(),
            password: quorum_kv::password_digest(&login.password),
        }));
        let for_stream = again && out.behaviour.clients_retry_like_etcd();
        let is_under_way = |step: &Step| matches!(step, Step::LogIn { again: true });
        if for_stream && self.asks.iter().any(|ask| is_under_way(&ask.step)) {
            return;
        }
        // A login for a stream that is opened again has no time limit.
        let deadline = (!for_stream).then(|| out.now.after(LOGIN_US));
        self.ask_until(out, Step::LogIn { again }, call, To::Any, deadline);
    }

    pub(super) fn logged_in(&mut self, out: &mut Outside, again: bool, result: Reply) -> Progress {
        match result.map(|answer| answer.body) {
            Ok(AnswerBody::Token(caller)) => self.caller = caller,
            Err(error) if !error.is_auth_off() => return Err(ProgramError::Login(error)),
            _ => {}
        }
        if again {
            self.asks.iter_mut().for_each(|ask| ask.resting = false);
            self.send_waiting(out);
        } else {
            self.begin(out);
        }
        Ok(())
    }
}

/// What `user get --detail` waits for.
#[derive(Clone, Debug)]
pub(in crate::running) enum UserDetail {
    /// The user, with the names of its roles.
    User,
    /// A role. These come after it.
    Role(IntoIter<String>),
}

impl ClientProgram {
    pub(super) fn user_detail(&mut self, out: &mut Outside, step: UserDetail, answer: Answer) {
        let mut roles = match (step, body(&answer)) {
            (UserDetail::Role(rest), _) => rest,
            (_, Some(ResponseBody::Auth(AuthResponse::Names(roles)))) => roles.clone().into_iter(),
            _ => IntoIter::default(),
        };
        out.answered(answer);
        let Some(role) = roles.next() else {
            return self.end(out, End::Done);
        };
        let step = Step::UserDetail(UserDetail::Role(roles));
        self.ask(out, step, auth(AuthRequest::RoleGet(role)));
    }
}

/// What `auth enable` waits for.
#[derive(Clone, Copy, Debug)]
pub(in crate::running) enum AuthEnable {
    /// The end of the request. It is refused if the user root does not have the role root.
    Enabled,
    /// The role root, which was missing.
    RootRole,
    /// The role's being granted to the user. After that, the program tries again.
    Granted,
}

impl ClientProgram {
    pub(super) fn auth_enable(
        &mut self,
        out: &mut Outside,
        step: AuthEnable,
        result: Reply,
    ) -> Progress {
        let root = || "root".to_owned();
        let (next, request) = match (step, result) {
            (AuthEnable::Enabled, Err(ClientError::Refused(KvError::RootRoleNotExist))) => {
                (AuthEnable::RootRole, AuthRequest::RoleAdd(root()))
            }
            (AuthEnable::Enabled, result) => {
                self.last(out, result?);
                return Ok(());
            }
            (
                AuthEnable::RootRole,
                Ok(_) | Err(ClientError::Refused(KvError::RoleAlreadyExists)),
            ) => {
                let (user, role) = (root(), root());
                let grant = AuthRequest::UserGrantRole(UserRole { user, role });
                (AuthEnable::Granted, grant)
            }
            (_, result) => {
                result?;
                (AuthEnable::Enabled, AuthRequest::Enable)
            }
        };
        self.ask(out, Step::AuthEnable(next), auth(request));
        Ok(())
    }
}
