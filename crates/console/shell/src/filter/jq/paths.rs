//! Indexing, iteration and assignment, with jq's rules.
//!
//! jaq's own differ: `{} | .[0]` is null, assignment doesn't create missing parents, and `del` reorders an object.

use super::context::Jq;
use super::limits::{Checked, Limits};
use super::value::{as_float, describe, error, type_name};
use jaq_core::box_iter::{box_once, then};
use jaq_core::native::{Fun, v};
use jaq_core::path::Opt;
use jaq_core::{Bind, Cv, Native, ValT, ValX, ValXs};
use jaq_json::{Rc, Val};
use quorum_base::SharedSort;

/// Returns `container[key]`. The key of a slice is an object with `start` and `end`.
fn index(limits: &Limits, container: Val, key: &Val) -> Checked<Val> {
    limits.measure(key)?;
    match (&container, key) {
        (Val::Arr(_) | Val::TStr(_), Val::Obj(_)) => limits.spend_on_copy(&container)?,
        (Val::Arr(_), Val::Num(at)) if at.as_isize().is_none() => return Ok(Val::Null),
        (Val::Null, _) | (Val::Obj(_), Val::TStr(_)) | (Val::Arr(_), Val::Num(_)) => {}
        _ => return Err(cannot_index(&container, key)),
    }
    Ok(container.index(key)?)
}

fn cannot_index(container: &Val, key: &Val) -> jaq_core::Exn<'static, Val> {
    let key = match key {
        Val::TStr(_) => format!("string {key}"),
        _ => type_name(key).to_owned(),
    };
    error(format!("Cannot index {} with {key}", type_name(container)))
}

/// Converts a negative array index, so that it stays valid while later elements are deleted.
fn normalize_index(container: &Val, key: Val) -> Val {
    match (container, jaq_std::ValT::as_isize(&key)) {
        (Val::Arr(items), Some(at @ ..0)) => {
            (items.len().checked_add_signed(at)).map_or(key, Val::from)
        }
        _ => key,
    }
}

fn iterable(limits: &Limits, value: Val) -> Checked<Val> {
    match value {
        Val::Arr(_) | Val::Obj(_) => limits.spend_on_copy(&value).map(|()| value),
        _ => Err(error(format!("Cannot iterate over {}", describe(&value)))),
    }
}

/// Returns `container[key]` for writing. If it is missing, it is created as null.
fn entry<'v>(limits: &Limits, container: &'v mut Val, key: &Val) -> Checked<&'v mut Val> {
    match (&*container, key) {
        (Val::Null, Val::TStr(_)) => *container = Val::Obj(Rc::default()),
        (Val::Null, Val::Num(_)) => *container = Val::Arr(Rc::default()),
        (Val::Obj(fields), _) if Rc::strong_count(fields) > 1 => limits.spend(fields.len())?,
        (Val::Arr(items), _) if Rc::strong_count(items) > 1 => limits.spend(items.len())?,
        _ => {}
    }
    match (container, key, as_float(key)) {
        (Val::Obj(fields), Val::TStr(_), _) => {
            Ok(Rc::make_mut(fields).entry(key.clone()).or_default())
        }
        (Val::Arr(_), _, Some(..0.0)) => Err(error("Out of bounds negative array index".into())),
        (Val::Arr(items), _, Some(at)) => {
            let (items, at) = (Rc::make_mut(items), at as usize);
            if at >= items.len() {
                limits.spend((at - items.len()).saturating_mul(4))?;
                items.resize(at + 1, Val::Null);
            }
            Ok(&mut items[at])
        }
        (container, ..) => Err(cannot_index(container, key)),
    }
}

fn get(limits: &Limits, root: &Val, path: &[Val]) -> Checked<Val> {
    let mut keys = path.iter();
    keys.try_fold(root.clone(), |value, key| index(limits, value, key))
}

/// Sets the value at a path, or deletes it if `new` is `None`.
fn set(limits: &Limits, root: &mut Val, path: &[Val], new: Option<Val>) -> Checked {
    let Some((key, parents)) = path.split_last() else {
        *root = new.unwrap_or_default();
        return Ok(());
    };
    if new.is_none() && get(limits, root, parents)? == Val::Null {
        return Ok(());
    }
    let parent = (parents.iter()).try_fold(root, |value, key| entry(limits, value, key))?;
    match (parent, key, new) {
        (parent, Val::TStr(_) | Val::Num(_), Some(new)) => *entry(limits, parent, key)? = new,
        (Val::Obj(fields), _, None) => {
            limits.spend(fields.len())?;
            Rc::make_mut(fields).shift_remove(key);
        }
        (parent, _, new) => {
            limits.spend_on_copy(parent)?;
            let replace = |_| new.clone().map(Ok).into_iter();
            *parent = std::mem::take(parent).map_index(key, Opt::Optional, replace)?;
        }
    }
    Ok(())
}

/// Runs `targets |= update`.
fn modify(mut cv: Cv<'_, Jq>) -> ValX<'_, Val> {
    let limits = cv.0.data().limits;
    let ((update, update_context), (targets, context)) = (cv.0.pop_fun(), cv.0.pop_fun());
    let (mut root, mut deleted) = (cv.1, Vec::new());
    for target in targets.paths((context, (root.clone(), Default::default()))) {
        let mut path: Vec<Val> = target?.1.iter().cloned().collect();
        path.reverse();
        let old = get(limits, &root, &path)?;
        match update
            .run((update_context.clone(), old))
            .next()
            .transpose()?
        {
            None => deleted.push(path),
            Some(new) => {
                limits.measure(&new)?;
                set(limits, &mut root, &path, Some(new))?;
            }
        }
    }
    deleted.shared_sort_by(|one, other| other.cmp(one));
    deleted.dedup();
    for path in deleted {
        set(limits, &mut root, &path, None)?;
    }
    Ok(root)
}

/// Returns the outputs of `recurse(f)`. It needs no stack, so loops such as `until` can run for long.
fn recurse<'a, T: Clone + 'a>(
    start: T,
    children: impl Fn(T) -> ValXs<'a, T, Val> + 'a,
) -> ValXs<'a, T, Val> {
    let (mut open, mut last) = (vec![box_once(Ok(start))], None);
    Box::new(std::iter::from_fn(move || {
        open.extend(last.take().map(&children));
        loop {
            let mut siblings = open.pop()?;
            if let Some(output) = siblings.next() {
                open.extend((siblings.size_hint().1 != Some(0)).then_some(siblings));
                last = output.as_ref().ok().cloned();
                return Some(output);
            }
        }
    }))
}

pub(super) fn natives() -> [Fun<Jq>; 4] {
    let filters = |count| vec![Bind::Fun(()); count].into();
    let by_key = Native::<Jq>::new(|mut cv| {
        let key = cv.0.pop_var();
        box_once(index(cv.0.data().limits, cv.1, &key))
    });
    let by_key = by_key.with_paths(|(mut context, (value, path))| {
        let key = normalize_index(&value, context.pop_var());
        let found = index(context.data().limits, value, &key);
        box_once(found.map(|found| (found, path.cons(key))))
    });
    let values = Native::<Jq>::new(|cv| {
        then(iterable(cv.0.data().limits, cv.1), |value| {
            Box::new(value.values().map(|child| Ok(child?)))
        })
    });
    let values = values.with_paths(|(context, (value, path))| {
        then(iterable(context.data().limits, value), |value| {
            let children = value.key_values().flatten();
            Box::new(children.map(move |(key, child)| Ok((child, path.clone().cons(key)))))
        })
    });
    let descend = Native::<Jq>::new(|mut cv| {
        let (filter, context) = cv.0.pop_fun();
        recurse(cv.1, move |value| filter.run((context.clone(), value)))
    });
    let descend = descend.with_paths(|mut cv| {
        let (filter, context) = cv.0.pop_fun();
        recurse(cv.1, move |value| filter.paths((context.clone(), value)))
    });
    [
        ("!index", v(1), by_key),
        ("!values", v(0), values),
        (
            "!modify",
            filters(2),
            Native::new(|cv| box_once(modify(cv))),
        ),
        ("_recurse", filters(1), descend),
    ]
}
