//! The store behind etcd's legacy v2 API: a tree of directories and files (etcd's `v2store` package).

mod history;
mod request;
mod store;
mod tree;

pub use request::{V2Action, V2Error, V2Event, V2Method, V2Node, V2Request, V2Response};
pub use store::V2Store;
