administration = Administration
a-group = un groupe
least-min-characters-short = Au moins { $min } caractères. Une courte phrase convient bien.
new-password = Nouveau mot de passe
create-account = Créer le compte
create-an-account = Créer un compte
full-name = Nom complet
username = Nom d’utilisateur
password = Mot de passe
this-person = cette personne
copied = Copié
copy = Copier
continue = Continuer
loading = Chargement…
remove = Retirer
add = Ajouter
group = Groupe
people = Personnes
invite-people = Inviter des personnes
save = Enregistrer
quoted-text = « { $text } »
admin = Admin
link = Lien
copy-link = Copier le lien
name = Nom
bot = Bot
devices-devices = Appareils : { $devices }
all-chats = Toutes les discussions
new-version = Une nouvelle version est disponible.
reload = Recharger
later = Plus tard
account-erased-messages-files = Votre compte a été supprimé. Vos messages et fichiers sont en cours de suppression.
who-window = Qui êtes-vous dans cette fenêtre ?
create-another-account = Créer un autre compte
someone-else = Quelqu’un d’autre ?
log-in = Se connecter
logged-out-log-again = Votre session a été fermée. Reconnectez-vous pour continuer.
others-find-add-full = Il sert aux autres à vous trouver. Ajoutez votre nom complet plus tard, dans les paramètres.
have-an-account = Déjà un compte ?
new-here = Première visite ?
new-here-ask-people = Première visite ? Demandez une invitation aux responsables de ce serveur. Ils réinitialisent aussi les mots de passe.
enter-your-username = Saisissez votre nom d’utilisateur.
enter-your-password = Saisissez votre mot de passe.
encrypted-message = Message chiffré
message-deleted = Message supprimé
voice-call = Appel vocal
video-call = Appel vidéo
connecting = Connexion…
count-people =
    { $count ->
        [one] { $count } personne
       *[other] { $count } personnes
    }
no-longer-chat = Vous n’êtes plus dans cette discussion.
you = Vous
write-to-title = Écrire à { $title }
send = Envoyer
messages = Messages
someone = Quelqu’un
block = Bloquer
report = Signaler
delete = Supprimer
keep = Garder
chats = Discussions
encrypted = Chiffrée
members = Membres
count-new-replies =
    { $count ->
        [one] { $count } nouvelle réponse
       *[other] { $count } nouvelles réponses
    }
you-inline = vous
thread = Fil
count-replies =
    { $count ->
        [one] { $count } réponse
       *[other] { $count } réponses
    }
this-group-was-deleted = Ce groupe a été supprimé
unblock = Débloquer
try-again = Réessayer
new-message = Nouveau message
online = En ligne
discard = Abandonner
emoji = Émojis
encryption = Chiffrement
someone-inline = quelqu’un
file = Fichier
video = Vidéo
photo = Photo
close = Fermer
voice-note = Message vocal
no-longer-available = N’est plus disponible
notes-to-self = Mes notes
looking = Recherche…
browse-open-groups = Parcourir les groupes ouverts
invite-with-a-link = Inviter avec un lien
webhooks = Webhooks
until-time = Fin : { $time }
cancel = Annuler
stay = Rester
new-chat = Nouvelle discussion
call-count-people = { $call }, { $count } personnes
call-ringing = { $call }, ça sonne
call-declined-text = { $call }, refusé
call-no-answer = { $call }, sans réponse
missed-video-call = Appel vidéo manqué
missed-voice-call = Appel vocal manqué
call-duration = { $call }, { $duration }
mark-as-read = Marquer comme lu
mark-as-unread = Marquer comme non lu
unmute = Réactiver le son
mute = Mettre en sourdine
mute-for-an-hour = Sourdine pour une heure
notify-about-everything = Tout notifier
notify-about-mentions = Notifier les mentions
move-out-archive = Désarchiver
action-archive = Archiver
browser = Navigateur
browser-on-system = { $browser } sur { $system }
count-photos =
    { $count ->
        [one] { $count } photo
       *[other] { $count } photos
    }
count-files =
    { $count ->
        [one] { $count } fichier
       *[other] { $count } fichiers
    }
count-others = { $count } autres
deleted-account = Compte supprimé
this-account-was-deleted = Ce compte a été supprimé.
this-account-is-disabled = Ce compte est désactivé.
webhook = Webhook
can-only-read = Lecture seule
owner = Propriétaire
admin-muted-here = Un administrateur vous a mis en sourdine ici.
can-only-read-here = Ici, vous pouvez seulement lire.
only-owners-can-write = Seuls les propriétaires peuvent écrire ici.
only-admins-can-write = Seuls les administrateurs peuvent écrire ici.
names-min-max-characters = Un nom compte de { $min } à { $max } caractères.
use-only-letters-z = Utilisez uniquement les lettres de a à z, des chiffres et les caractères . _ -
name-no-dot-end = Un nom ne se termine pas par un point et n’en a pas deux à la suite.
use-least-min-characters = Utilisez au moins { $min } caractères.
use-most-max-characters = Utilisez au plus { $max } caractères.
today = Aujourd’hui
yesterday = Hier
active-count-minutes-ago =
    { $count ->
        [one] En ligne il y a { $count } minute
       *[other] En ligne il y a { $count } minutes
    }
active-at-time = En ligne à { $time }
active-yesterday = En ligne hier
active-on-day = Dernière activité : { $day }
count-seconds =
    { $count ->
        [one] { $count } seconde
       *[other] { $count } secondes
    }
count-minutes =
    { $count ->
        [one] { $count } minute
       *[other] { $count } minutes
    }
count-days =
    { $count ->
        [one] { $count } jour
       *[other] { $count } jours
    }
seconds-s = { $seconds } s
others = d’autres
only-you = Vous uniquement
find-chats-people-messages = Discussions, personnes, messages
keyboard-shortcuts = Raccourcis clavier
log-out = Se déconnecter
settings = Paramètres
words-stay-device = Vos mots restent sur cet appareil
words-go-server = Vos mots sont envoyés au serveur
back-online = De nouveau en ligne
offline = Hors ligne.
try-now = Réessayer
trying-again-in-duration = Nouvel essai dans { $duration }.
trying-again = Nouvel essai…
smileys = Émoticônes
ui-people = Personnes
nature = Nature
food = Nourriture
travel = Voyages
activities = Activités
objects = Objets
symbols = Symboles
flags = Drapeaux
common = Courants
ui-none = aucune
light = claire
medium-light = moyennement claire
medium = moyenne
medium-dark = moyennement foncée
dark = foncée
nothing-found = Aucun résultat
skin-tone = Couleur de peau
find-emoji = Chercher (en anglais)
list-cant-loaded-while = Cette liste ne peut pas être chargée hors ligne.
invisible = Invisible
switch-between-light-dark = Basculer entre clair et sombre
account = Compte
switch-account = Changer de compte
throng-at-host = Throng sur { $host }
is-typing = écrit
names-are-typing =
    { $count ->
        [one] { $names } écrit
       *[other] { $names } écrivent
    }
not-loaded-trying-again = Non chargé. Nouvel essai…
not-loaded-while-offline = Non chargé hors ligne
worker-call = Appel
session-all-members = Tous les membres
session-members-online = Membres en ligne
