# The texts of mails. $server is the host of the chat app, and $account the reader's name with its @.

-if-not-you = If you did not expect this, tell an admin of the server at once.

test =
    .subject = Test mail from { $server }
    .text = The chat server { $server } can send mail to this address.
invitation =
    .subject = You are invited to { $server }
    .text = You are invited to the chat at { $server }.
    .by-admin = { $admin } invites you to the chat at { $server }.
    .action = Create your account
    .advice = The link works once, and is only for you.
confirm-address =
    .subject = Confirm your address for { $server }
    .text = The account { $account } at { $server } wants to use this address.
    .action = Confirm this address
    .advice = The link works once, within a day. If this is not your account, ignore this mail.
reset =
    .subject = Choose a new password for { $server }
    .text = Someone has asked for a new password for your account { $account } at { $server }.
    .action = Choose a new password
    .advice = The link works once, within a day. If you did not ask for it, ignore this mail. Your password then stays as it is.
reset-by-admin =
    .subject = Choose a new password for { $server }
    .text = An admin has sent you a link to a new password for your account { $account } at { $server }.
    .action = Choose a new password
    .advice = The link works once, within a day. Your password stays as it is until you use it.
no-password =
    .subject = How to log in at { $server }
    .text = Someone has asked for a new password for your account { $account } at { $server }. This account has no password, and logs in through single sign-on.
    .action = Log in
claim =
    .subject = Your account at { $server } is ready
    .text = The account { $account } was created for you in the chat at { $server }.
    .action = Claim your account
    .advice = The link works once, within a week, and is only for you.
move-to-provider =
    .subject = Move your account at { $server } to single sign-on
    .text = An admin has sent you a link that moves your account { $account } at { $server } to single sign-on.
    .action = Move your account
    .advice = The link works once, within a day, and is only for you.

password-changed =
    .subject = Your password at { $server } has changed
    .text = Your account { $account } at { $server } has a new password. Its earlier logins have ended.
    .advice = { -if-not-you }
factor-set =
    .subject = Your account at { $server } has a new second factor
    .text = A new authenticator app was set up for your account { $account } at { $server }.
    .advice = { -if-not-you }
factor-removed =
    .subject = Your second factor at { $server } was removed
    .text = Your account { $account } at { $server } no longer has a second factor.
    .advice = { -if-not-you }
recovery-code-used =
    .subject = A recovery code was used at { $server }
    .text = One of the recovery codes of your account { $account } at { $server } was used.
    .advice = { -if-not-you }
address-changed =
    .subject = Your address at { $server } has changed
    .text = Your account { $account } at { $server } no longer uses this address.
    .advice = { -if-not-you }
moved-to-provider =
    .subject = Your account at { $server } now uses single sign-on
    .text = Your account { $account } at { $server } now logs in through single sign-on.
    .advice = { -if-not-you }

summary =
    .subject =
        { $count ->
            [one] { $count } unread message at { $server }
           *[other] { $count } unread messages at { $server }
        }
    .text = These mentions and direct messages for { $account } are still unread.
    .action = Unsubscribe from these summaries
more-messages =
    { $count ->
        [one] And { $count } earlier message.
       *[other] And { $count } earlier messages.
    }
more-chats = Further chats have unread messages too. You find them in the app.
unnamed-chat = Group without a name
unknown-sender = Unknown person
no-text = (Open the chat to see this message.)
