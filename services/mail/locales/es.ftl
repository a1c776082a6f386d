# Translated from en.ftl by a language model. Corrections are welcome.

-if-not-you = Si no lo esperabas, avisa de inmediato a un administrador del servidor.

test =
    .subject = Correo de prueba de { $server }
    .text = El servidor de chat { $server } puede enviar correo a esta dirección.
invitation =
    .subject = Tienes una invitación a { $server }
    .text = Te han invitado al chat de { $server }.
    .by-admin = { $admin } te invita al chat de { $server }.
    .action = Crea tu cuenta
    .advice = El enlace funciona una sola vez y es solo para ti.
confirm-address =
    .subject = Confirma tu dirección para { $server }
    .text = La cuenta { $account } de { $server } quiere usar esta dirección.
    .action = Confirmar esta dirección
    .advice = El enlace funciona una sola vez y caduca en un día. Si esta cuenta no es tuya, ignora este correo.
reset =
    .subject = Elige una contraseña nueva para { $server }
    .text = Alguien ha pedido una contraseña nueva para tu cuenta { $account } de { $server }.
    .action = Elegir una contraseña nueva
    .advice = El enlace funciona una sola vez y caduca en un día. Si no lo has pedido, ignora este correo. Tu contraseña no cambiará.
reset-by-admin =
    .subject = Elige una contraseña nueva para { $server }
    .text = Un administrador te ha enviado un enlace para elegir una contraseña nueva para tu cuenta { $account } de { $server }.
    .action = Elegir una contraseña nueva
    .advice = El enlace funciona una sola vez y caduca en un día. Tu contraseña no cambia hasta que lo uses.
no-password =
    .subject = Cómo iniciar sesión en { $server }
    .text = Alguien ha pedido una contraseña nueva para tu cuenta { $account } de { $server }. Esta cuenta no tiene contraseña y usa el inicio de sesión único.
    .action = Iniciar sesión
claim =
    .subject = Tu cuenta de { $server } está lista
    .text = Se ha creado para ti la cuenta { $account } en el chat de { $server }.
    .action = Activa tu cuenta
    .advice = El enlace funciona una sola vez, caduca en una semana y es solo para ti.
move-to-provider =
    .subject = Pasa tu cuenta de { $server } al inicio de sesión único
    .text = Un administrador te ha enviado un enlace que pasa tu cuenta { $account } de { $server } al inicio de sesión único.
    .action = Cambiar tu cuenta
    .advice = El enlace funciona una sola vez, caduca en un día y es solo para ti.

password-changed =
    .subject = Tu contraseña de { $server } ha cambiado
    .text = Tu cuenta { $account } de { $server } tiene una contraseña nueva. Se han cerrado sus sesiones anteriores.
    .advice = { -if-not-you }
factor-set =
    .subject = Tu cuenta de { $server } tiene un segundo factor nuevo
    .text = Se ha configurado una nueva aplicación de autenticación para tu cuenta { $account } de { $server }.
    .advice = { -if-not-you }
factor-removed =
    .subject = Se ha eliminado tu segundo factor de { $server }
    .text = Tu cuenta { $account } de { $server } ya no tiene un segundo factor.
    .advice = { -if-not-you }
recovery-code-used =
    .subject = Se ha usado un código de recuperación en { $server }
    .text = Se ha usado uno de los códigos de recuperación de tu cuenta { $account } de { $server }.
    .advice = { -if-not-you }
address-changed =
    .subject = Tu dirección en { $server } ha cambiado
    .text = Tu cuenta { $account } de { $server } ya no usa esta dirección.
    .advice = { -if-not-you }
moved-to-provider =
    .subject = Tu cuenta de { $server } ahora usa el inicio de sesión único
    .text = A partir de ahora, entrarás en tu cuenta { $account } de { $server } con el inicio de sesión único.
    .advice = { -if-not-you }

summary =
    .subject =
        { $count ->
            [one] { $count } mensaje sin leer en { $server }
           *[other] { $count } mensajes sin leer en { $server }
        }
    .text = Estas menciones y mensajes directos para { $account } siguen sin leer.
    .action = Dejar de recibir estos resúmenes
more-messages =
    { $count ->
        [one] Y { $count } mensaje anterior.
       *[other] Y { $count } mensajes anteriores.
    }
more-chats = Hay más chats con mensajes sin leer. Los encontrarás en la aplicación.
unnamed-chat = Grupo sin nombre
unknown-sender = Persona desconocida
no-text = (Abre el chat para ver este mensaje.)
