administration = Administration
a-group = a group
least-min-characters-short = At least { $min } characters. A short sentence works well.
new-password = New password
create-account = Create account
create-an-account = Create an account
full-name = Full name
username = Username
password = Password
this-person = this person
copied = Copied
copy = Copy
continue = Continue
loading = Loading…
remove = Remove
add = Add
group = Group
people = People
invite-people = Invite people
save = Save
quoted-text = “{ $text }”
admin = Admin
link = Link
copy-link = Copy link
name = Name
bot = Bot
devices-devices = Devices: { $devices }
all-chats = All chats
new-version = There is a new version.
reload = Reload
later = Later
account-erased-messages-files = Your account was erased. Your messages and files are being deleted.
who-window = Who are you in this window?
create-another-account = Create another account
someone-else = Someone else?
log-in = Log in
logged-out-log-again = You were logged out. Log in again to go on.
others-find-add-full = Others find you by it. Add your full name later, in Settings.
have-an-account = Have an account?
new-here = New here?
new-here-ask-people = New here? Ask the people who run this server for an invitation. They also reset passwords.
enter-your-username = Enter your username.
enter-your-password = Enter your password.
encrypted-message = Encrypted message
message-deleted = Message deleted
voice-call = Voice call
video-call = Video call
connecting = Connecting…
count-people =
    { $count ->
        [one] { $count } person
       *[other] { $count } people
    }
no-longer-chat = You are no longer in this chat.
you = You
write-to-title = Write to { $title }
send = Send
messages = Messages
someone = Someone
block = Block
report = Report
delete = Delete
keep = Keep
chats = Chats
encrypted = Encrypted
members = Members
count-new-replies =
    { $count ->
        [one] { $count } new reply
       *[other] { $count } new replies
    }
# The reader as the sender of a message.
you-inline = you
thread = Thread
count-replies =
    { $count ->
        [one] { $count } reply
       *[other] { $count } replies
    }
this-group-was-deleted = This group was deleted
unblock = Unblock
try-again = Try again
new-message = New message
online = Online
discard = Discard
emoji = Emoji
encryption = Encryption
someone-inline = someone
file = File
video = Video
photo = Photo
close = Close
voice-note = Voice note
no-longer-available = No longer available
notes-to-self = Notes to self
looking = Looking…
browse-open-groups = Browse open groups
invite-with-a-link = Invite with a link
webhooks = Webhooks
until-time = Until { $time }
cancel = Cancel
stay = Stay
new-chat = New chat
call-count-people = { $call }, { $count } people
call-ringing = { $call }, ringing
call-declined-text = { $call }, declined
call-no-answer = { $call }, no answer
missed-video-call = Missed video call
missed-voice-call = Missed voice call
call-duration = { $call }, { $duration }
mark-as-read = Mark as read
mark-as-unread = Mark as unread
unmute = Unmute
mute = Mute
mute-for-an-hour = Mute for an hour
notify-about-everything = Notify about everything
notify-about-mentions = Notify about mentions
move-out-archive = Move out of the archive
action-archive = Archive
browser = Browser
browser-on-system = { $browser } on { $system }
count-photos =
    { $count ->
        [one] { $count } photo
       *[other] { $count } photos
    }
count-files =
    { $count ->
        [one] { $count } file
       *[other] { $count } files
    }
count-others = { $count } others
deleted-account = Deleted account
this-account-was-deleted = This account was deleted.
this-account-is-disabled = This account is disabled.
webhook = Webhook
can-only-read = Can only read
owner = Owner
admin-muted-here = An admin has muted you here.
can-only-read-here = You can only read here.
only-owners-can-write = Only owners can write here.
only-admins-can-write = Only admins can write here.
names-min-max-characters = Names have { $min } to { $max } characters.
use-only-letters-z = Use only the letters a to z, digits, and the characters . _ -
name-no-dot-end = A name has no dot at its end, and no two in a row.
use-least-min-characters = Use at least { $min } characters.
use-most-max-characters = Use at most { $max } characters.
today = Today
yesterday = Yesterday
active-count-minutes-ago =
    { $count ->
        [one] Active { $count } minute ago
       *[other] Active { $count } minutes ago
    }
active-at-time = Active at { $time }
active-yesterday = Active yesterday
active-on-day = Active on { $day }
count-seconds =
    { $count ->
        [one] { $count } second
       *[other] { $count } seconds
    }
count-minutes =
    { $count ->
        [one] { $count } minute
       *[other] { $count } minutes
    }
count-days =
    { $count ->
        [one] { $count } day
       *[other] { $count } days
    }
seconds-s = { $seconds } s
others = others
only-you = Only you
find-chats-people-messages = Find chats, people and messages
keyboard-shortcuts = Keyboard shortcuts
log-out = Log out
settings = Settings
words-stay-device = Your words stay on this device
words-go-server = Your words go to the server
back-online = Back online
offline = Offline.
try-now = Try now
trying-again-in-duration = Trying again in { $duration }.
trying-again = Trying again…
smileys = Smileys
ui-people = People
nature = Nature
food = Food
travel = Travel
activities = Activities
objects = Objects
symbols = Symbols
flags = Flags
common = Common
ui-none = none
light = light
medium-light = medium-light
medium = medium
medium-dark = medium-dark
dark = dark
nothing-found = Nothing found
skin-tone = Skin tone
find-emoji = Find emoji
list-cant-loaded-while = This list can’t be loaded while you are offline.
invisible = Invisible
switch-between-light-dark = Switch between light and dark
account = Account
switch-account = Switch account
throng-at-host = Throng at { $host }
is-typing = is typing
names-are-typing =
    { $count ->
        [one] { $names } is typing
       *[other] { $names } are typing
    }
not-loaded-trying-again = Not loaded. Trying again…
not-loaded-while-offline = Not loaded while you are offline
worker-call = Call
session-all-members = All members
session-members-online = Members who are online
