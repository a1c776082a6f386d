# Translated from en.ftl by a language model. Corrections are welcome.

-if-not-you = Wenn du das nicht erwartet hast, wende dich sofort an einen Admin des Servers.

test =
    .subject = Test-E-Mail von { $server }
    .text = Der Chat-Server { $server } kann E-Mails an diese Adresse senden.
invitation =
    .subject = Einladung zu { $server }
    .text = Du bist in den Chat auf { $server } eingeladen.
    .by-admin = { $admin } lädt dich in den Chat auf { $server } ein.
    .action = Konto erstellen
    .advice = Der Link funktioniert einmal und ist nur für dich bestimmt.
confirm-address =
    .subject = Bestätige deine Adresse für { $server }
    .text = Das Konto { $account } auf { $server } möchte diese Adresse verwenden.
    .action = Adresse bestätigen
    .advice = Der Link funktioniert einmal und gilt einen Tag. Wenn das nicht dein Konto ist, ignoriere diese E-Mail.
reset =
    .subject = Wähle ein neues Passwort für { $server }
    .text = Jemand hat ein neues Passwort für dein Konto { $account } auf { $server } angefordert.
    .action = Neues Passwort wählen
    .advice = Der Link funktioniert einmal und gilt einen Tag. Wenn du ihn nicht angefordert hast, ignoriere diese E-Mail. Dein Passwort bleibt dann unverändert.
reset-by-admin =
    .subject = Wähle ein neues Passwort für { $server }
    .text = Ein Admin hat dir einen Link geschickt, mit dem du ein neues Passwort für dein Konto { $account } auf { $server } wählen kannst.
    .action = Neues Passwort wählen
    .advice = Der Link funktioniert einmal und gilt einen Tag. Dein Passwort bleibt unverändert, bis du ihn verwendest.
no-password =
    .subject = So meldest du dich auf { $server } an
    .text = Jemand hat ein neues Passwort für dein Konto { $account } auf { $server } angefordert. Dieses Konto hat kein Passwort. Die Anmeldung erfolgt über Single Sign-on.
    .action = Anmelden
claim =
    .subject = Dein Konto auf { $server } ist bereit
    .text = Im Chat auf { $server } wurde das Konto { $account } für dich angelegt.
    .action = Konto übernehmen
    .advice = Der Link funktioniert einmal, gilt eine Woche und ist nur für dich bestimmt.
move-to-provider =
    .subject = Stelle dein Konto auf { $server } auf Single Sign-on um
    .text = Ein Admin hat dir einen Link geschickt, der dein Konto { $account } auf { $server } auf Single Sign-on umstellt.
    .action = Konto umstellen
    .advice = Der Link funktioniert einmal, gilt einen Tag und ist nur für dich bestimmt.

password-changed =
    .subject = Dein Passwort auf { $server } wurde geändert
    .text = Dein Konto { $account } auf { $server } hat ein neues Passwort. Alle früheren Anmeldungen wurden beendet.
    .advice = { -if-not-you }
factor-set =
    .subject = Dein Konto auf { $server } hat einen neuen zweiten Faktor
    .text = Für dein Konto { $account } auf { $server } wurde eine neue Authenticator-App eingerichtet.
    .advice = { -if-not-you }
factor-removed =
    .subject = Dein zweiter Faktor auf { $server } wurde entfernt
    .text = Dein Konto { $account } auf { $server } hat keinen zweiten Faktor mehr.
    .advice = { -if-not-you }
recovery-code-used =
    .subject = Auf { $server } wurde ein Wiederherstellungscode verwendet
    .text = Einer der Wiederherstellungscodes deines Kontos { $account } auf { $server } wurde verwendet.
    .advice = { -if-not-you }
address-changed =
    .subject = Deine Adresse auf { $server } wurde geändert
    .text = Dein Konto { $account } auf { $server } verwendet diese Adresse nicht mehr.
    .advice = { -if-not-you }
moved-to-provider =
    .subject = Dein Konto auf { $server } verwendet jetzt Single Sign-on
    .text = Die Anmeldung bei deinem Konto { $account } auf { $server } erfolgt jetzt über Single Sign-on.
    .advice = { -if-not-you }

summary =
    .subject =
        { $count ->
            [one] { $count } ungelesene Nachricht auf { $server }
           *[other] { $count } ungelesene Nachrichten auf { $server }
        }
    .text = Diese Erwähnungen und Direktnachrichten für { $account } sind noch ungelesen.
    .action = Diese Zusammenfassungen abbestellen
more-messages =
    { $count ->
        [one] Und { $count } frühere Nachricht.
       *[other] Und { $count } frühere Nachrichten.
    }
more-chats = Auch in weiteren Chats gibt es ungelesene Nachrichten. Du findest sie in der App.
unnamed-chat = Gruppe ohne Namen
unknown-sender = Unbekannte Person
no-text = (Öffne den Chat, um diese Nachricht zu sehen.)
