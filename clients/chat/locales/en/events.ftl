# These four are the $role of other events.
event-a-reader = a reader
event-a-member = a member
event-an-admin = an admin
event-an-owner = an owner
# $by is "you" if the reader did it. $actor is a name, or the message `you`.
event-pinned-a-message =
    { $by ->
        [you] You pinned a message
       *[other] { $actor } pinned a message
    }
event-unpinned-a-message =
    { $by ->
        [you] You unpinned a message
       *[other] { $actor } unpinned a message
    }
event-named-this-group-title =
    { $by ->
        [you] You named this group “{ $title }”
       *[other] { $actor } named this group “{ $title }”
    }
event-removed-name-group =
    { $by ->
        [you] You removed the name of this group
       *[other] { $actor } removed the name of this group
    }
event-changed-topic-topic =
    { $by ->
        [you] You changed the topic to “{ $topic }”
       *[other] { $actor } changed the topic to “{ $topic }”
    }
event-changed-photo-group =
    { $by ->
        [you] You changed the photo of this group
       *[other] { $actor } changed the photo of this group
    }
event-removed-photo-group =
    { $by ->
        [you] You removed the photo of this group
       *[other] { $actor } removed the photo of this group
    }
event-allowed-only-owners-write =
    { $by ->
        [you] You allowed only owners to write
       *[other] { $actor } allowed only owners to write
    }
event-allowed-only-admins-write =
    { $by ->
        [you] You allowed only admins to write
       *[other] { $actor } allowed only admins to write
    }
event-allowed-everyone-to-write =
    { $by ->
        [you] You allowed everyone to write
       *[other] { $actor } allowed everyone to write
    }
event-set-limit-how-often =
    { $by ->
        [you] You set a limit on how often members can write
       *[other] { $actor } set a limit on how often members can write
    }
event-removed-limit-how-often =
    { $by ->
        [you] You removed a limit on how often members can write
       *[other] { $actor } removed a limit on how often members can write
    }
event-hid-earlier-messages-new =
    { $by ->
        [you] You hid earlier messages from new members
       *[other] { $actor } hid earlier messages from new members
    }
event-let-new-members-read =
    { $by ->
        [you] You let new members read earlier messages
       *[other] { $actor } let new members read earlier messages
    }
event-changed-settings-group =
    { $by ->
        [you] You changed the settings of this group
       *[other] { $actor } changed the settings of this group
    }
# The reader as the object of a sentence, alone or in a list of names.
you-object = you
event-actor-banned-you = { $actor } banned you
event-banned-name =
    { $by ->
        [you] You banned { $name }
       *[other] { $actor } banned { $name }
    }
event-became-role =
    { $by ->
        [you] You became { $role }
       *[other] { $actor } became { $role }
    }
event-actor-muted-you = { $actor } muted you
event-muted-name =
    { $by ->
        [you] You muted { $name }
       *[other] { $actor } muted { $name }
    }
event-actor-made-you-role = { $actor } made you { $role }
event-made-name-role =
    { $by ->
        [you] You made { $name } { $role }
       *[other] { $actor } made { $name } { $role }
    }
event-keys-given-who = The keys were given to { $who }.
event-besides-keys-held-who = Besides you, the keys are held by { $who }.
event-keys-given-who-author = The keys were given to { $who } by { $author }.
event-keys-changed-actor-who = The keys were changed by { $actor }, and { $who } did not get the new ones.
event-keys-changed-who-did = The keys were changed, and { $who } did not get the new ones.
event-device-added-who-author = A device was added for { $who } by { $author }.
event-device-added-who = A device was added for { $who }.
event-device-removed-who-author = A device was removed for { $who } by { $author }.
event-device-removed-who = A device was removed for { $who }.
event-device-new-safety-code = A device with a new safety code was added for { $who } by { $author }.
event-device-new-safety-code-added = A device with a new safety code was added for { $who }.
event-no-device-logged-who = No device is logged in for { $who }, who can read this later with the recovery key.
event-change-keys-name-left = A change of keys by { $name } has left this device out.
event-count-more-messages-deleted = { $count } more messages were deleted
event-count-more-messages-cannot = { $count } more messages cannot be read
event-created-group-names =
    { $by ->
        [you] You created this group with { $names }
       *[other] { $actor } created this group with { $names }
    }
event-created-this-group =
    { $by ->
        [you] You created this group
       *[other] { $actor } created this group
    }
event-joined =
    { $by ->
        [you] You joined
       *[other] { $actor } joined
    }
event-left =
    { $by ->
        [you] You left
       *[other] { $actor } left
    }
event-actor-added-you = { $actor } added you
event-actor-removed-you = { $actor } removed you
event-added-names =
    { $by ->
        [you] You added { $names }
       *[other] { $actor } added { $names }
    }
event-removed-names =
    { $by ->
        [you] You removed { $names }
       *[other] { $actor } removed { $names }
    }
event-archived-group =
    { $by ->
        [you] You archived this group for everyone
       *[other] { $actor } archived this group for everyone
    }
event-restored-group =
    { $by ->
        [you] You restored this group
       *[other] { $actor } restored this group
    }
event-opened-group =
    { $by ->
        [you] You made this group open, without its earlier messages
       *[other] { $actor } made this group open, without its earlier messages
    }
event-opened-group-history =
    { $by ->
        [you] You made this group open, with its earlier messages
       *[other] { $actor } made this group open, with its earlier messages
    }
