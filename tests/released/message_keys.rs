//! Message keys that a program written for a release can name.

use quorum::words::{Language, key_index, set_language, tr, tr_by_index};

#[test]
fn retired_keys_keep_their_english_messages_in_every_language() {
    for language in Language::ALL {
        set_language(language);
        assert_eq!(tr!("write.put"), "Put");
        assert_eq!(tr_by_index(key_index("write.get")), "Get");
    }
    set_language(Language::English);
}
