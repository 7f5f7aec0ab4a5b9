import { fold, wordSet } from '../../platform/lib/text/everyday.ts'
import { SENSITIVE } from './sensitive-text.ts'
import { AGE } from '../../platform/lib/text/typed-age.ts'

/** What somebody has had for a time: a number of years after it may be how long, and not an age. */
const LASTING =
  wordSet(`sakit sakitan penyakit stroke struk setruk lumpuh pikun demensia kanker tumor diabetes
  asma tbc epilepsi ayan kusta katarak depresi stres stress hipertensi darah_tinggi gagal_ginjal cuci_darah
  gangguan_jiwa sakit_jiwa skizofrenia dipasung nganggur menganggur merantau dipenjara buta gering
  jantung ginjal liver paru_paru paru rematik reumatik asam_urat kencing_manis sakit_gula leukimia leukemia
  talasemia thalasemia thalassemia hepatitis polio lupus hernia tiroid parkinson alzheimer osteoporosis lepra
  sesak_napas sesak_nafas saraf_kejepit syaraf_kejepit patah_tulang patah_kaki amputasi bipolar linglung`)
/** What somebody is: a disability, a job, a state. A space in a phrase is written as `_`. */
const STATES =
  wordSet(`odgj odmk abk difabel disabilitas cacat autis autisme down_syndrome stunting gizi_buruk
  tunanetra tunarungu tunawicara tunadaksa tunagrahita tuna_netra tuna_rungu tuna_wicara tuna_daksa tuna_grahita
  keterbelakangan lansia jompo balita yatim piatu janda duda pengangguran buruh petani nelayan pemulung pengamen
  pengemis pedagang jualan serabutan tukang sopir supir ojek ojol satpam karyawan honorer pensiunan wiraswasta
  pelajar mahasiswa irt ibu_rumah_tangga tkw tki pns tuli bisu gila kuli tani dagang guru santri
  hidrosefalus hydrocephalus mikrosefalus cerebral_palsy celebral_palsy lumpuh_layu lumpuh_otak sindrom_down
  gangguan_mental lemah_mental kelainan kurang_waras tidak_waras kurang_gizi gizi_kurang bibir_sumbing sumbing
  berkebutuhan_khusus kebutuhan_khusus hiperaktif adhd kursi_roda budeg budek hamil bumil menyusui`)
const PRIVATE: ReadonlySet<string> = new Set(
  Object.entries(SENSITIVE)
    // Islam, Muslimah and Kristen are names
    .flatMap(([kind, words]): readonly string[] => (kind === 'kepercayaan' ? [] : words))
    .map((phrase) => phrase.replaceAll(' ', '_')),
)
/** Somebody's name too: a remark only in small letters. */
const NAMES_TOO =
  wordSet(`asma ayan buta gering duda tuli bisu gila kuli tani dagang guru santri yatim gay gey
  maho belok napi waria wadam bissu odha odhiva germo paru liver polio lupus hernia sumbing`)

const PHRASES = [...LASTING, ...STATES, ...PRIVATE]
  .toSorted((a, b) => b.length - a.length)
  .map((phrase) => phrase.replaceAll('_', '\\s+'))
const REMARK = new RegExp(`(?<![\\p{L}'’])(?:${PHRASES.join('|')})(?![\\p{L}'’])`, 'giu')

/** The same text with `mark` on both sides of each illness, job or state. */
export function markRemarks(text: string, mark: string): string {
  return text.replace(REMARK, (said) => (isRemark(said) ? mark + said + mark : said))
}

/** A typed name, and what follows it from the first illness, job, state or age on: `Yanto ODGJ 30 th`. */
export function splitRemark(typed: string): { nama: string; remark: string } {
  const starts = [...typed.matchAll(REMARK)].filter(([said]) => isRemark(said)).map(({ index }) => index)
  const age = AGE.exec(typed)
  const at = Math.min(typed.length, ...starts, ...(age && /^\d/.test(age[0]) ? [age.index] : []))
  if (at === typed.length) return { nama: typed, remark: '' }
  const nama = typed.slice(0, at).replace(/(?<![\s,;:(/–-])[\s,;:(/–-]+$/, '')
  return { nama, remark: typed.slice(at).replace(/\)$/, '') }
}

/** Do these words say what somebody is, so that a number of years after them is an age? */
export function isState(said: string): boolean {
  return STATES.has(keyOf(said))
}

function isRemark(said: string): boolean {
  return !NAMES_TOO.has(keyOf(said)) || said === said.toLowerCase()
}

function keyOf(said: string): string {
  return fold(said).trim().replace(/\s+/g, '_')
}
