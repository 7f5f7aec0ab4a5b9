import {
  type Bahasa,
  formatText,
  type WordKey,
  findText,
  type Words,
} from '../../platform/lib/words/words.ts'

type KodeOf<K> = K extends `kabar.${infer Kode}` ? Kode : never

/** A notice is declared by its text `kabar.<code>` in the catalogues, and its rule in kabar-rules.ts. */
export type KodeKabar = KodeOf<WordKey>

/**
 * The text of a notice: what happened, what comes next, and that nothing was lost. It fits in one SMS, and contains no name,
 * no NIK and no program.
 */
export function sayKabar(bahasa: Bahasa, kode: KodeKabar, alasan: string | null = null): string {
  return findAmountText(bahasa, alasan) ?? formatText(bahasa, `kabar.${kode}`)
}

/** A notice about an amount is `penetapan.hasil` with the reason `nilai.<kind>`. */
export type AmountNotice = keyof Words['kabarNilai']

export function findAmountText(bahasa: Bahasa, alasan: string | null): string | undefined {
  const [group, kind] = alasan?.split('.') ?? []
  return group === 'nilai' ? findText(bahasa, `kabarNilai.${kind}`) : undefined
}

/**
 * Who brings a letter to somebody without a telephone: the village office, or the officers who work on the case. The
 * village never learns of a case on the special path while she hides, nor that somebody has objected. It keeps the person's other
 * letters, because their absence would tell it of that case.
 */
export type Pembawa = 'desa' | 'tim'

export function findPembawa(perkara: { jenis: string; jalur: string; tak_rahasia?: boolean }): Pembawa {
  const { jenis, jalur, tak_rahasia } = perkara
  if (jenis === 'usulan' && tak_rahasia) return 'desa'
  return jenis === 'sanggahan' || jalur.endsWith('khusus') ? 'tim' : 'desa'
}
