administration = Verwaltung
a-group = eine Gruppe
least-min-characters-short = Mindestens { $min } Zeichen. Ein kurzer Satz eignet sich gut.
new-password = Neues Passwort
create-account = Konto erstellen
create-an-account = Ein Konto erstellen
full-name = Vollständiger Name
username = Benutzername
password = Passwort
this-person = diese Person
copied = Kopiert
copy = Kopieren
continue = Weiter
loading = Wird geladen…
remove = Entfernen
add = Hinzufügen
group = Gruppe
people = Personen
invite-people = Personen einladen
save = Speichern
quoted-text = „{ $text }“
admin = Admin
link = Link
copy-link = Link kopieren
name = Name
bot = Bot
devices-devices = Geräte: { $devices }
all-chats = Alle Chats
new-version = Es gibt eine neue Version.
reload = Neu laden
later = Später
account-erased-messages-files = Dein Konto wurde gelöscht. Deine Nachrichten und Dateien werden gerade entfernt.
who-window = Wer bist du in diesem Fenster?
create-another-account = Weiteres Konto erstellen
someone-else = Jemand anderes?
log-in = Anmelden
logged-out-log-again = Du wurdest abgemeldet. Melde dich erneut an, um fortzufahren.
others-find-add-full = Damit finden dich andere. Deinen vollen Namen ergänzt du später in den Einstellungen.
have-an-account = Schon ein Konto?
new-here = Neu hier?
new-here-ask-people = Neu hier? Bitte die Betreiber dieses Servers um eine Einladung. Sie setzen auch Passwörter zurück.
enter-your-username = Gib deinen Benutzernamen ein.
enter-your-password = Gib dein Passwort ein.
encrypted-message = Verschlüsselte Nachricht
message-deleted = Nachricht gelöscht
voice-call = Sprachanruf
video-call = Videoanruf
connecting = Verbinden…
count-people =
    { $count ->
        [one] { $count } Person
       *[other] { $count } Personen
    }
no-longer-chat = Du bist nicht mehr in diesem Chat.
you = Du
write-to-title = Nachricht an { $title }
send = Senden
messages = Nachrichten
someone = Jemand
block = Blockieren
report = Melden
delete = Löschen
keep = Behalten
chats = Chats
encrypted = Verschlüsselt
members = Mitglieder
count-new-replies =
    { $count ->
        [one] { $count } neue Antwort
       *[other] { $count } neue Antworten
    }
you-inline = du
thread = Thread
count-replies =
    { $count ->
        [one] { $count } Antwort
       *[other] { $count } Antworten
    }
this-group-was-deleted = Diese Gruppe wurde gelöscht
unblock = Freigeben
try-again = Erneut versuchen
new-message = Neue Nachricht
online = Online
discard = Verwerfen
emoji = Emoji
encryption = Verschlüsselung
someone-inline = jemand
file = Datei
video = Video
photo = Foto
close = Schließen
voice-note = Sprachnachricht
no-longer-available = Nicht mehr verfügbar
notes-to-self = Notizen an mich
looking = Suche läuft…
browse-open-groups = Offene Gruppen ansehen
invite-with-a-link = Per Link einladen
webhooks = Webhooks
until-time = Bis { $time }
cancel = Abbrechen
stay = Bleiben
new-chat = Neuer Chat
call-count-people = { $call }, { $count } Personen
call-ringing = { $call }, klingelt
call-declined-text = { $call }, abgelehnt
call-no-answer = { $call }, keine Antwort
missed-video-call = Verpasster Videoanruf
missed-voice-call = Verpasster Sprachanruf
call-duration = { $call }, { $duration }
mark-as-read = Als gelesen markieren
mark-as-unread = Als ungelesen markieren
unmute = Nicht mehr stumm
mute = Stummschalten
mute-for-an-hour = Eine Stunde stumm
notify-about-everything = Bei allem benachrichtigen
notify-about-mentions = Nur bei Erwähnungen benachrichtigen
move-out-archive = Aus dem Archiv holen
action-archive = Archivieren
browser = Browser
browser-on-system = { $browser } auf { $system }
count-photos =
    { $count ->
        [one] { $count } Foto
       *[other] { $count } Fotos
    }
count-files =
    { $count ->
        [one] { $count } Datei
       *[other] { $count } Dateien
    }
count-others = { $count } weitere
deleted-account = Gelöschtes Konto
this-account-was-deleted = Dieses Konto wurde gelöscht.
this-account-is-disabled = Dieses Konto ist deaktiviert.
webhook = Webhook
can-only-read = Kann nur lesen
owner = Inhaber
admin-muted-here = Ein Admin hat dich hier stummgeschaltet.
can-only-read-here = Hier kannst du nur lesen.
only-owners-can-write = Hier können nur Inhaber schreiben.
only-admins-can-write = Hier können nur Admins schreiben.
names-min-max-characters = Namen haben { $min } bis { $max } Zeichen.
use-only-letters-z = Verwende nur die Buchstaben a bis z, Ziffern und die Zeichen . _ -
name-no-dot-end = Ein Name hat keinen Punkt am Ende und keine zwei hintereinander.
use-least-min-characters = Verwende mindestens { $min } Zeichen.
use-most-max-characters = Verwende höchstens { $max } Zeichen.
today = Heute
yesterday = Gestern
active-count-minutes-ago =
    { $count ->
        [one] Vor { $count } Minute aktiv
       *[other] Vor { $count } Minuten aktiv
    }
active-at-time = Um { $time } aktiv
active-yesterday = Gestern aktiv
active-on-day = Am { $day } aktiv
count-seconds =
    { $count ->
        [one] { $count } Sekunde
       *[other] { $count } Sekunden
    }
count-minutes =
    { $count ->
        [one] { $count } Minute
       *[other] { $count } Minuten
    }
count-days =
    { $count ->
        [one] { $count } Tag
       *[other] { $count } Tage
    }
seconds-s = { $seconds } s
others = weitere
only-you = Nur du
find-chats-people-messages = Chats, Personen, Nachrichten suchen
keyboard-shortcuts = Tastenkürzel
log-out = Abmelden
settings = Einstellungen
words-stay-device = Deine Wörter bleiben auf dem Gerät
words-go-server = Deine Wörter gehen an den Server
back-online = Wieder online
offline = Offline.
try-now = Verbinden
trying-again-in-duration = Neuer Versuch in { $duration }.
trying-again = Neuer Versuch…
smileys = Smileys
ui-people = Menschen
nature = Natur
food = Essen
travel = Reisen
activities = Aktivitäten
objects = Objekte
symbols = Symbole
flags = Flaggen
common = Häufig
ui-none = keiner
light = hell
medium-light = mittelhell
medium = mittel
medium-dark = mitteldunkel
dark = dunkel
nothing-found = Nichts gefunden
skin-tone = Hautton
find-emoji = Emoji suchen (englisch)
list-cant-loaded-while = Diese Liste lässt sich offline nicht laden.
invisible = Unsichtbar
switch-between-light-dark = Zwischen hell und dunkel wechseln
account = Konto
switch-account = Konto wechseln
throng-at-host = Throng auf { $host }
is-typing = schreibt
names-are-typing =
    { $count ->
        [one] { $names } schreibt
       *[other] { $names } schreiben
    }
not-loaded-trying-again = Nicht geladen. Neuer Versuch…
not-loaded-while-offline = Offline nicht geladen
worker-call = Anruf
session-all-members = Alle Mitglieder
session-members-online = Mitglieder, die online sind
