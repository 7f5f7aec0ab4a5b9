/** `"error": null` and the like, which deny an error. */
const NO_ERROR =
  /\b(?:err(?:ors?)?|failed|rejected)(?:_?\w+)?"?\s*[:=]\s*(?:null|false|"?0"?(?![\d.])|""|\[\]|\{\})|\bno errors?\b/g
const NO =
  /\b(?:err(?:ors?)?(?![a-z])|fail|reject|invalid|denied|insufficient|unauthori[sz]ed|gagal|ditolak|salah|habis)|\b(?:not?|tidak|belum)\b|\b(?:status|success|ok|sent|accepted|queued)"?\s*[:=>]\s*"?false|\b(?:success|ok|sent|accepted|queued)"?\s*[:=>]\s*"?0\b/
const YES =
  /\b(?:accepted|queued|sent|ok|success(?:ful(?:ly)?)?|sukses|berhasil|terkirim)\b|"status"\s*:\s*true/
/** Only the message's id, bare or in JSON. A short number is more likely an error code. */
const ID = /^(?=.*\d)[\w-]{8,}$|"(?:message_?|msg_?|sms_?)?id"\s*:\s*\[?"?[\w-]*[1-9]/

/**
 * What a gateway says under a 2xx status. Kannel answers `0: Accepted for delivery`, `3: Queued for later delivery` or
 * `Sent.`; its imitations also refuse under 200. Words that are not understood are no acceptance.
 */
export function readVerdict(body: string): 'diterima' | 'ditolak' | 'jawaban_asing' {
  const said = body.trim().toLowerCase().replace(NO_ERROR, '')
  if (NO.test(said)) return 'ditolak'
  // a sign-in page has an OK button too
  const isPage = /<(?:form|script)\b/.test(said)
  return body.trim() === '' || ((YES.test(said) || ID.test(said)) && !isPage) ? 'diterima' : 'jawaban_asing'
}
