//! Authentication: logging in with `--user`, and the subcommands `user get --detail` and `auth enable`.

use super::{Step, auth_call, store_response_body};
use crate::call::{CallResponse, CallResponseBody};
use crate::client::ClientError;
use crate::client_runtime::{ClientProgram, RpcResult, RpcTarget, StepResult};
use crate::environment::ProgramContext;
use crate::program::{ProgramError, ProgramExit};
use quorum_kv::{AuthRequest, AuthResponse, Credentials, KvError, ResponseBody, UserRole};
use std::vec::IntoIter;

/// The timeout of a login, in microseconds (etcdctl's `--dial-timeout`).
const LOGIN_TIMEOUT_US: u64 = 2_000_000;

impl ClientProgram {
    /// Requests an auth token with the credentials given in `--user`. `is_reauth` is `false` for the initial login, and
    /// `true` when replacing a token.
    pub(in crate::client_runtime) fn log_in(&mut self, ctx: &mut ProgramContext, is_reauth: bool) {
        let Some(login) = &self.program.user else {
            return;
        };
        let call = auth_call(AuthRequest::Authenticate(Credentials {
            name: login.name.clone(),
            password: quorum_kv::password_digest(&login.password),
        }));
        let for_stream = is_reauth && ctx.behaviour.clients_retry_like_etcd();
        let is_in_flight = |step: &Step| matches!(step, Step::LogIn { is_reauth: true });
        if for_stream
            && self
                .pending_rpcs
                .iter()
                .any(|rpc| is_in_flight(&rpc.continuation))
        {
            return;
        }
        // The login that precedes reopening a stream has no deadline.
        let deadline = (!for_stream).then(|| ctx.now.after(LOGIN_TIMEOUT_US));
        self.start_rpc_until(
            ctx,
            Step::LogIn { is_reauth },
            call,
            RpcTarget::AnyEndpoint,
            deadline,
        );
    }

    pub(super) fn handle_login_result(
        &mut self,
        ctx: &mut ProgramContext,
        is_reauth: bool,
        result: RpcResult,
    ) -> StepResult {
        match result.map(|response| response.body) {
            Ok(CallResponseBody::Token(caller)) => self.auth_identity = caller,
            Err(error) if !error.is_auth_disabled() => return Err(ProgramError::Login(error)),
            _ => {}
        }
        if is_reauth {
            self.pending_rpcs
                .iter_mut()
                .for_each(|rpc| rpc.in_backoff = false);
            self.send_queued_rpcs(ctx);
        } else {
            self.start_subcommand(ctx);
        }
        Ok(())
    }
}

/// A step of `etcdctl user get --detail`.
#[derive(Clone, Debug)]
pub(in crate::client_runtime) enum UserDetailStep {
    /// Fetching the user, including the names of the user's roles.
    GetUser,
    /// Fetching one role. Holds the names of the roles that remain to be fetched.
    GetRole(IntoIter<String>),
}

impl ClientProgram {
    pub(super) fn handle_user_detail_step(
        &mut self,
        ctx: &mut ProgramContext,
        step: UserDetailStep,
        response: CallResponse,
    ) {
        let mut roles = match (step, store_response_body(&response)) {
            (UserDetailStep::GetRole(rest), _) => rest,
            (_, Some(ResponseBody::Auth(AuthResponse::Names(roles)))) => roles.clone().into_iter(),
            _ => IntoIter::default(),
        };
        ctx.emit_response(response);
        let Some(role) = roles.next() else {
            return self.exit(ctx, ProgramExit::Done);
        };
        let step = Step::UserDetail(UserDetailStep::GetRole(roles));
        self.start_rpc_without_deadline(ctx, step, auth_call(AuthRequest::RoleGet(role)));
    }
}

/// A step of `etcdctl auth enable`.
#[derive(Clone, Copy, Debug)]
pub(in crate::client_runtime) enum AuthEnableStep {
    /// Enabling authentication. The request is rejected if the `root` user lacks the `root` role.
    Enable,
    /// Creating the missing `root` role.
    AddRootRole,
    /// Granting the `root` role to the `root` user, before trying again to enable authentication.
    GrantRootRole,
}

impl ClientProgram {
    pub(super) fn handle_auth_enable_step(
        &mut self,
        ctx: &mut ProgramContext,
        step: AuthEnableStep,
        result: RpcResult,
    ) -> StepResult {
        let root = || "root".to_owned();
        let (next, request) = match (step, result) {
            (AuthEnableStep::Enable, Err(ClientError::Refused(KvError::RootRoleNotExist))) => {
                (AuthEnableStep::AddRootRole, AuthRequest::RoleAdd(root()))
            }
            (AuthEnableStep::Enable, result) => {
                self.report_and_exit(ctx, result?);
                return Ok(());
            }
            (
                AuthEnableStep::AddRootRole,
                Ok(_) | Err(ClientError::Refused(KvError::RoleAlreadyExists)),
            ) => {
                let (user, role) = (root(), root());
                let grant = AuthRequest::UserGrantRole(UserRole { user, role });
                (AuthEnableStep::GrantRootRole, grant)
            }
            (_, result) => {
                result?;
                (AuthEnableStep::Enable, AuthRequest::Enable)
            }
        };
        self.start_rpc_without_deadline(ctx, Step::AuthEnable(next), auth_call(request));
        Ok(())
    }
}
