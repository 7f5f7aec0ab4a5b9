import { dateOf } from '../../../core/periode/wib.ts'
import { InsetText } from '../../../platform/web/components/inset-text/inset-text.tsx'
import { formatTanggal } from '../../../platform/lib/words/format.ts'
import { KABAR_WORDS } from './lintas-words.ts'
import type { OpenPasangan } from '../open-pasangan.ts'
import type { Pasangan } from '../pasangan-store.ts'
import type { Putusan } from '../telaah/telaah.ts'
import { isMerged } from '../telaah/telaah-store.ts'
import { PUTUSAN_WORDS, STATUS_WORDS } from '../telaah/telaah-words.ts'

/** For records in different regencies: what a decision causes there, and what the two regencies have answered. */
export function LintasText(props: { terbuka: OpenPasangan; namaWilayah: (kode: string) => string }) {
  const { terbuka, namaWilayah } = props
  const { pasangan, keterangan } = terbuka
  if (pasangan.kode_kabkota_lain === null) return null
  return (
    <>
      <InsetText>
        {pasangan.status === 'sama'
          ? 'Dua petugas sudah menyatakan satu orang. Kedua daerah diminta mengurus kepindahannya, dan kedua catatan tetap seperti adanya.'
          : 'Dua catatan ini ada di dua daerah, jadi tidak akan digabung. Bila dua petugas menyatakan satu orang, kedua daerah diminta mengurus kepindahannya.'}
      </InsetText>
      <h2 class="govuk-heading-m">Kabar dari kedua daerah</h2>
      {keterangan.length === 0 ? (
        <p class="govuk-body">Belum ada kabar.</p>
      ) : (
        <ul class="govuk-list govuk-list--bullet">
          {keterangan.map(({ kode_kabkota, kabar, waktu }) => (
            <li>
              {`${namaWilayah(kode_kabkota)}, ${formatTanggal('id', dateOf(waktu))}: ${KABAR_WORDS[kabar].text}`}
            </li>
          ))}
        </ul>
      )}
    </>
  )
}

/** The status of a pair in words. */
export function sayState(pasangan: Pasangan): string {
  if (pasangan.status !== 'sama') return STATUS_WORDS[pasangan.status]
  return isMerged(pasangan) ? 'Satu orang, sudah digabung' : 'Satu orang, di dua daerah'
}

/** What happens after this judgement. */
export function hintOf({ kode_kabkota_lain }: Pasangan, putusan: Putusan): string {
  if (putusan === 'sama' && kode_kabkota_lain !== null)
    return 'Perlu pendapat petugas kedua. Sesudah itu kedua daerah diminta mengurus kepindahannya.'
  return PUTUSAN_WORDS[putusan].hint
}
