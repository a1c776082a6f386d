# Translated from en.ftl by a language model. Corrections are welcome.

-if-not-you = Si vous ne vous y attendiez pas, prévenez immédiatement un administrateur du serveur.

test =
    .subject = E-mail de test de { $server }
    .text = Le serveur de discussion { $server } peut envoyer des e-mails à cette adresse.
invitation =
    .subject = Invitation à rejoindre { $server }
    .text = Vous avez reçu une invitation à rejoindre la messagerie { $server }.
    .by-admin = { $admin } vous invite à rejoindre la messagerie { $server }.
    .action = Créer votre compte
    .advice = Ce lien ne fonctionne qu’une fois et vous est réservé.
confirm-address =
    .subject = Confirmez votre adresse pour { $server }
    .text = Le compte { $account } sur { $server } souhaite utiliser cette adresse.
    .action = Confirmer cette adresse
    .advice = Ce lien ne fonctionne qu’une fois et expire dans un jour. Si ce compte n’est pas le vôtre, ignorez cet e-mail.
reset =
    .subject = Choisissez un nouveau mot de passe pour { $server }
    .text = Quelqu’un a demandé un nouveau mot de passe pour votre compte { $account } sur { $server }.
    .action = Choisir un nouveau mot de passe
    .advice = Ce lien ne fonctionne qu’une fois et expire dans un jour. Si vous ne l’avez pas demandé, ignorez cet e-mail. Votre mot de passe restera inchangé.
reset-by-admin =
    .subject = Choisissez un nouveau mot de passe pour { $server }
    .text = Un administrateur vous a envoyé un lien pour choisir un nouveau mot de passe pour votre compte { $account } sur { $server }.
    .action = Choisir un nouveau mot de passe
    .advice = Ce lien ne fonctionne qu’une fois et expire dans un jour. Votre mot de passe reste inchangé tant que vous ne l’utilisez pas.
no-password =
    .subject = Comment vous connecter à { $server }
    .text = Quelqu’un a demandé un nouveau mot de passe pour votre compte { $account } sur { $server }. Ce compte n’a pas de mot de passe et utilise l’authentification unique.
    .action = Se connecter
claim =
    .subject = Votre compte sur { $server } est prêt
    .text = Le compte { $account } a été créé pour vous sur la messagerie { $server }.
    .action = Activer votre compte
    .advice = Ce lien ne fonctionne qu’une fois, expire dans une semaine et vous est réservé.
move-to-provider =
    .subject = Passez votre compte sur { $server } à l’authentification unique
    .text = Un administrateur vous a envoyé un lien qui fait passer votre compte { $account } sur { $server } à l’authentification unique.
    .action = Migrer votre compte
    .advice = Ce lien ne fonctionne qu’une fois, expire dans un jour et vous est réservé.

password-changed =
    .subject = Votre mot de passe sur { $server } a changé
    .text = Votre compte { $account } sur { $server } a un nouveau mot de passe. Ses connexions précédentes ont été fermées.
    .advice = { -if-not-you }
factor-set =
    .subject = Votre compte sur { $server } a un nouveau second facteur
    .text = Une nouvelle application d’authentification a été configurée pour votre compte { $account } sur { $server }.
    .advice = { -if-not-you }
factor-removed =
    .subject = Votre second facteur sur { $server } a été supprimé
    .text = Votre compte { $account } sur { $server } n’a plus de second facteur.
    .advice = { -if-not-you }
recovery-code-used =
    .subject = Un code de récupération a été utilisé sur { $server }
    .text = L’un des codes de récupération de votre compte { $account } sur { $server } a été utilisé.
    .advice = { -if-not-you }
address-changed =
    .subject = Votre adresse sur { $server } a changé
    .text = Votre compte { $account } sur { $server } n’utilise plus cette adresse.
    .advice = { -if-not-you }
moved-to-provider =
    .subject = Votre compte sur { $server } utilise désormais l’authentification unique
    .text = La connexion à votre compte { $account } sur { $server } passe désormais par l’authentification unique.
    .advice = { -if-not-you }

summary =
    .subject =
        { $count ->
            [one] { $count } message non lu sur { $server }
           *[other] { $count } messages non lus sur { $server }
        }
    .text = Ces mentions et messages directs destinés à { $account } n’ont pas encore été lus.
    .action = Se désabonner de ces résumés
more-messages =
    { $count ->
        [one] Et { $count } message plus ancien.
       *[other] Et { $count } messages plus anciens.
    }
more-chats = D’autres discussions ont aussi des messages non lus. Vous les trouverez dans l’application.
unnamed-chat = Groupe sans nom
unknown-sender = Personne inconnue
no-text = (Ouvrez la discussion pour voir ce message.)
