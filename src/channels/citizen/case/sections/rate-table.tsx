import type { VNode } from 'preact'
import { MONTHS_IN } from '../../../../core/aturan/owed-months.ts'
import { type Bahasa, fill, wordsIn } from '../../../../platform/lib/words/words.ts'
import type { ShownAid } from '../own-case.ts'
import { formatRupiah } from '../words/summary-words.ts'
import { Fold } from './fold.tsx'

/** The published rate of each component for one payment. It is given the programme alone, so it can tell nothing of a family. */
export function RateTable({ bahasa, program }: { bahasa: Bahasa; program: ShownAid['program'] }): VNode {
  const { saya, kasus } = wordsIn(bahasa)
  const { tarif } = saya
  const names: Readonly<Record<string, string>> = kasus.perkara.kelayakanKomponen
  const { penyaluran, maks_anggota, komponen = [] } = program.file
  const per = penyaluran?.irama ?? 'tahun'
  return (
    <Fold title={tarif.judul}>
      <p>
        {tarif.kata} {maks_anggota && fill(tarif.anggota, { jumlah: maks_anggota.nilai })}
      </p>
      <table class="buku">
        <thead>
          <tr>
            <th scope="col">{saya.buku.untuk}</th>
            <th scope="col">{fill(kasus.bantuan.per[per], { jumlah: saya.buku.hak })}</th>
          </tr>
        </thead>
        {komponen.map(({ kode, nama, jumlah, maks }) => (
          <tbody>
            <tr>
              <td>
                {names[kode] ?? nama} {maks && `(${fill(tarif.maks, { jumlah: maks })})`}
              </td>
              <td>{formatRupiah(Math.round((jumlah * MONTHS_IN[per]) / MONTHS_IN.tahun))}</td>
            </tr>
          </tbody>
        ))}
      </table>
      <p>{tarif.kurang}</p>
    </Fold>
  )
}
