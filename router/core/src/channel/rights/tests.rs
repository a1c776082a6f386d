use Role::{Admin, Member, Owner, Reader};

use super::Operation::*;
use super::*;

const ROLES: [Role; 4] = [Reader, Member, Admin, Owner];

/// The roles that may do something, as letters: reader, member, admin, owner.
fn allowed(rules: &Rules, is_held: bool, operation: Operation) -> String {
    let letters = ROLES.into_iter().zip("rmao".chars());
    letters
        .filter(|(role, _)| authorize(*role, rules, is_held, operation).is_ok())
        .map(|(_, letter)| letter)
        .collect()
}

#[test]
fn the_table_is_complete() {
    // By default, then under legal hold.
    let table = [
        (Post, ["mao", "mao"]),
        (MentionAll, ["mao", "mao"]),
        (EditOwn, ["mao", ""]),
        (EditOther, ["", ""]),
        (DeleteOwn, ["rmao", ""]),
        (DeleteOther, ["ao", ""]),
        (React, ["mao", "mao"]),
        (Add, ["mao", "mao"]),
        (Rename, ["ao", "ao"]),
        (Pin, ["ao", "ao"]),
        (ChangeRules, ["ao", "ao"]),
        (Open, ["o", "o"]),
        (Restrict(Reader), ["ao", "ao"]),
        (Restrict(Member), ["ao", "ao"]),
        (Restrict(Admin), ["o", "o"]),
        (Restrict(Owner), ["", ""]),
        (StepDown(Reader), ["rmao", "rmao"]),
        (StepDown(Member), ["mao", "mao"]),
        (StepDown(Admin), ["ao", "ao"]),
        (StepDown(Owner), ["o", "o"]),
    ];
    for (operation, wanted) in table {
        let found = [false, true].map(|is_held| allowed(&Rules::DEFAULT, is_held, operation));
        assert_eq!(found, wanted, "{operation:?}");
    }
}

/// SPEC W-SET-8.
#[test]
fn only_those_who_may_delete_messages_can_hide_them_from_a_former_member() {
    let hidden = Rules { hides_history: true, ..Rules::DEFAULT };
    for is_held in [false, true] {
        assert_eq!(allowed(&hidden, is_held, AddAgain), allowed(&hidden, is_held, DeleteOther));
        assert_eq!(allowed(&Rules::DEFAULT, is_held, AddAgain), "mao");
    }
}

#[test]
fn roles_can_only_be_changed_from_above() {
    // Rows: the role before; columns: the new role.
    let table = [
        (Reader, ["ao", "ao", "o", "o"]),
        (Member, ["ao", "ao", "o", "o"]),
        (Admin, ["o", "o", "o", "o"]),
        (Owner, ["", "", "", ""]),
    ];
    for (from, wanted) in table {
        let found = ROLES.map(|to| allowed(&Rules::DEFAULT, false, ChangeRole { from, to }));
        assert_eq!(found, wanted, "{from:?}");
    }
}

#[test]
fn each_rule_decides_its_operations_alone() {
    type Set = fn(&mut Rules, Role);
    let table: [(Set, &[Operation]); 4] = [
        (|rules, role| rules.post = role, &[Post, EditOwn]),
        (|rules, role| rules.add = role, &[Add]),
        (|rules, role| rules.mention_all = role, &[MentionAll]),
        (|rules, role| rules.rename = role, &[Rename, Pin]),
    ];
    let all = [
        Post,
        EditOwn,
        Add,
        MentionAll,
        Rename,
        Pin,
        DeleteOwn,
        DeleteOther,
        React,
        ChangeRules,
        Restrict(Member),
    ];
    for (set, decided) in table {
        for (lowest, wanted) in [(Member, "mao"), (Admin, "ao"), (Owner, "o")] {
            let mut rules = Rules::DEFAULT;
            set(&mut rules, lowest);
            for operation in all {
                let by_default = allowed(&Rules::DEFAULT, false, operation);
                let wanted = if decided.contains(&operation) { wanted } else { &by_default };
                assert_eq!(allowed(&rules, false, operation), wanted, "{operation:?} {rules:?}");
            }
        }
    }
}
