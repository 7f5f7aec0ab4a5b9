const KIN = 'ayah|bapak|ibu|wali|orang ?tua|ortu|suami|iste?ri|pasangan|anak'
const OTHERS =
  'kepala|krt|penanggung|waris|dokter|guru|petugas|pendata|enumerator|responden|pendamping|pelapor|saksi'
const OWNER = new RegExp(
  `(?:\\b|(?<=nama|nik|lahir|kerjaan|didikan))(${KIN}|${OTHERS})(?:nya|kandung)?\\b`,
  'g',
)
/** These name what the row's own person is. */
const OWN = /ibu (hamil|menyusui|rumah tangga)|anak ke\b|\bhub.*/g
const NAME = /\b(nama|nm\b|name\b)(?! ?(desa|kel|kec|kab|prov|dusun|sekolah|bank|jalan|program))/
const PERSONAL =
  /^(nik|nama|nama_lengkap|\w+_lahir|jenis_kelamin|status_(kawin|dasar)|tanggal_meninggal|pendidikan|pekerjaan|disabilitas|hamil)$/

/** A heading's words in small letters: `tglLahir_Ayah` is "tgl lahir ayah". */
export function splitHeading(heading: string): string[] {
  return (
    heading
      .replace(/(\p{Ll})(\p{Lu})/gu, '$1 $2')
      .toLowerCase()
      .match(/[\p{L}\p{N}]+/gu) ?? []
  )
}

/**
 * For each heading, the other person whom it is about, such as 'ayah'; '' for the row's own. A heading that a file has twice is about
 * whoever was named before it. A list that names only mothers is about them.
 */
export function findRelatives(headings: readonly string[]): string[] {
  const texts = headings.map((heading) => splitHeading(heading).join(' '))
  const said = texts.map((text) =>
    [...text.replace(OWN, '').matchAll(OWNER)].map(([, who = '']) => who.replace('krt', 'kepala')),
  )
  const owners = said.map((all) => all.find((who) => who !== 'anak') ?? all[0] ?? '')
  for (const [n, text] of texts.entries()) {
    const [first, last] = [texts.indexOf(text), texts.lastIndexOf(text)]
    const isKin = new RegExp(KIN).test(owners[n - 1] ?? '')
    if (text !== '' && first < last && isKin) owners[n] ||= owners[n - 1] ?? ''
  }
  const named = owners.filter((_, n) => NAME.test(texts[n] ?? ''))
  const numbered = owners.filter((_, n) => /\bnik\b/.test(texts[n] ?? ''))
  const hasOwn = named.includes('') || (numbered.includes('') && numbered.includes(named[0] ?? ''))
  const person = hasOwn ? '' : named.includes('anak') ? 'anak' : (named[0] ?? numbered[0])
  return owners.map((who) => (who === person || (who === 'anak' && !named.includes(who)) ? '' : who))
}

/** Is this owner of a column outside the family? */
export function isStranger(who: string): boolean {
  return who !== '' && !new RegExp(`${KIN}|kepala|responden`).test(who)
}

/** May this heading stand above names of people? */
export function isNameHeading(heading: string): boolean {
  return NAME.test(splitHeading(heading).join(' '))
}

/** May the names under this heading be of somebody who takes the person's place, such as an heir? */
export function mayNameSuccessor(heading: string): boolean {
  return isNameHeading(heading) && !new RegExp(`${KIN}|kepala|k(k|rt)|panggil|alias`, 'i').test(heading)
}

/** A heading without the person whom it names. */
export function dropOwner(heading: string): string {
  return splitHeading(heading).join(' ').replace(OWNER, '')
}

/** Is it about a relative, an officer, a successor, or whoever did something for the row's person? */
export function namesOther(heading: string): boolean {
  const text = splitHeading(heading).join(' ')
  return dropOwner(heading) !== text || /\b(oleh|pengusul|pengganti)\b/.test(text)
}

/** Does a column with this meaning describe one person? An address or a card is the family's. */
export function isPersonal(column: string): boolean {
  return PERSONAL.test(column)
}

/** Must it be sure whose a column with this meaning is? */
export function isPrivate(column: string): boolean {
  return isPersonal(column) || column === 'telepon'
}

/** A relative or a guarantor may live elsewhere. */
export function isAddress(column: string): boolean {
  return /^(alamat|dusun|rt|rw|rt_rw)$/.test(column)
}
