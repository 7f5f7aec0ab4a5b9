import { createSpeller } from '../../platform/lib/text/phrases.ts'

/** Spellings and translations that the rules know by one word. */
export const respell = createSpeller({
  'tidak kuat': 'gakuat gkuat gasanggup',
  'tidak mau': 'gamau gmau',
  ingin:
    'pengen pengin pingin pgn pngn pengn pngen pgen kepingin kepengin kepengen ingn pen pgin pengenn pengennya pinginnya inginnya hayang hoyong want wanna',
  mau: 'mo mw mauu maunya arep ajeng badhe bade rek nak',
  mending: 'mendingan mnding mendhing luwung',
  mati: 'mt matii matek metong meninggoy koit paeh maot modar mampus pejah die dead',
  hidup:
    'idup hdp hdup urip hirup gesang hidupku uripku hidupnya idupku hirupna hirupnya life live living alive',
  makan: 'mkn mkan makn mangan madang maem dahar nedha nedho tuang emam neda dhahar eat eaten',
  napas:
    'nafas npas nfas napasnya nafasnya napasny bernapas bernafas ambegan ambekan ngarenghap breathe breathing',
  darah: 'drh darahnya darahny getih getihe getihna blood',
  jangan:
    'jgn jngn jgan jangn jng ojo ojok ulah tong jang jan janganki jangki gausah gasah gosah rasah usah dont',
  tidak: 'tra gak ngak kagak sonde cant cannot euweuh',
  bisa: 'bs bsa iso saget tiasa',
  sendiri: 'sndiri sndri sendri sendirian sndirian dewe dewekan piyambakan sorangan nyalira alone',
  saya: 'sy sya aku ak gw gue gua guwe aq ku aing abdi kulo kula aye inyong',
  ada: 'ad ono aya wonten ade punya pny pnya gaduh gadah boga duwe',
  kasih: 'dikasih dikasi dksh diberi dibere dikei diwenehi dipasihan ngasih',
})
