//! The model of requests and blocks: what two people may see of each other after one has added the other.

/// The guest's relation to the host before the encounter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Relation {
    /// Nothing.
    Stranger,
    /// Added the host to the contacts.
    Contact,
    /// Blocked the host.
    Blocked,
}

/// The guest's reaction to a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reaction {
    /// Nothing.
    Ignore,
    /// Accept it.
    Accept,
    /// Send a message.
    Answer,
    /// Decline it.
    Decline,
    /// Block the host.
    Block,
}

/// The state of a channel in the guest's inbox.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Listing {
    /// There is no entry.
    Absent,
    /// An open request.
    Request,
    /// An ordinary chat.
    Chat,
    /// The guest has left, or the request has ended.
    Ended,
}

/// The result of a read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sight {
    /// The guest's own inbox.
    Listing(Listing),
    /// Whether the host may watch the guest.
    Watch(bool),
    /// Whether the host learns in the channel if the guest is online.
    Online(bool),
    /// Whether the host sees the guest's marks.
    Marks(bool),
    /// Whether the host sees the guest among the members.
    Member(bool),
}

/// One user, the host, adds another one, the guest, to a channel.
#[derive(Clone, Copy, Debug)]
pub struct Encounter {
    /// Whether the server asks for consent.
    pub asks: bool,
    /// Whether the channel is a direct one.
    pub is_direct: bool,
    /// Whether the guest has been in the channel, and has left it.
    pub had_left: bool,
    /// The guest's earlier relation to the host.
    pub relation: Relation,
    /// The guest's reaction if the channel becomes a request.
    pub reaction: Reaction,
}

impl Encounter {
    /// The state in which the channel arrives in the guest's inbox.
    pub fn arrival(&self) -> Listing {
        match self.relation {
            Relation::Blocked if self.had_left => Listing::Ended,
            Relation::Blocked => Listing::Absent,
            _ if self.had_left => Listing::Request,
            Relation::Stranger if self.asks => Listing::Request,
            Relation::Stranger | Relation::Contact => Listing::Chat,
        }
    }

    fn outcome(&self) -> Listing {
        match (self.arrival(), self.reaction) {
            (Listing::Request, Reaction::Accept | Reaction::Answer) => Listing::Chat,
            (Listing::Request, Reaction::Decline | Reaction::Block) => Listing::Ended,
            (listing, _) => listing,
        }
    }

    /// Whether a read may have this result once the host has added the guest. `has_reacted` tells whether the guest's
    /// reaction was sent before the result arrived.
    pub fn allows(&self, sight: Sight, has_reacted: bool) -> bool {
        let newest = if has_reacted { self.outcome() } else { self.arrival() };
        match sight {
            // The inbox may still show the earlier membership.
            Sight::Listing(_) | Sight::Marks(_) if self.had_left => true,
            Sight::Listing(listing) => [Listing::Absent, self.arrival(), newest].contains(&listing),
            Sight::Online(true) if self.relation == Relation::Blocked => false,
            // Without consent, the guest is an ordinary member until the guest's shard has declined.
            Sight::Watch(true) | Sight::Online(true) if !self.asks && !self.had_left => true,
            Sight::Watch(is_seen) | Sight::Online(is_seen) | Sight::Marks(is_seen) => {
                !is_seen || newest == Listing::Chat
            }
            Sight::Member(is_member) => is_member || (!self.is_direct && !stays(newest)),
        }
    }

    /// Whether every read has this result in the end.
    pub fn is_final(&self, sight: Sight) -> bool {
        let outcome = self.outcome();
        match sight {
            Sight::Listing(listing) => listing == outcome,
            Sight::Watch(is_seen) => is_seen == (outcome == Listing::Chat && self.is_direct),
            Sight::Online(is_seen) | Sight::Marks(is_seen) => is_seen == (outcome == Listing::Chat),
            Sight::Member(is_member) => is_member == (self.is_direct || stays(outcome)),
        }
    }
}

/// Whether the guest is a member of a group in this state.
fn stays(listing: Listing) -> bool {
    matches!(listing, Listing::Request | Listing::Chat)
}
