import { PERAN_PETUGAS } from '../../core/petugas/petugas.ts'
import { OFFICERS, type OfficerName } from '../../demo/simulasi/month/officers.ts'
import { STORIES, type StoryName } from '../../demo/simulasi/month/stage.ts'
import type { WilayahList } from '../../core/wilayah/wilayah.ts'
import { doorOf } from './demo-door.tsx'
import type { DemoNotes } from './demo-notes.ts'
import type { Setara } from '../assembly/setara.ts'

const SHOWN: readonly OfficerName[] = [
  'operator',
  'lapangan',
  'verifikator',
  'kepala',
  'admin',
  'pengawas',
  'pusdatin',
]

/** Cases and officers to try the pages with. They are not real. Only the demo allows signing in without a token. */
export function formatTryOuts(
  address: string,
  { tryOuts = [], stories, tokens }: DemoNotes,
  wilayah: WilayahList,
  purpose: Setara['purpose'],
): string {
  const cases = tryOuts.map(({ nama_lengkap, status, kode_desa, tanggal_lahir, tiket, pin }) =>
    [
      `  ${nama_lengkap}: ${status}`,
      `    ${address}/kasus  tiket ${tiket}  PIN ${pin}`,
      `    ${address}/cek    desa ${wilayah.nama(kode_desa)} (${kode_desa}), lahir ${tanggal_lahir}`,
    ].join('\n'),
  )
  const told = Object.entries(stories).map(([name, { nama, tiket, pin }]) =>
    [`  ${nama}: ${STORIES[name as StoryName]}`, `    ${address}/kasus  tiket ${tiket}  PIN ${pin}`].join(
      '\n',
    ),
  )
  const officers =
    purpose === 'contoh'
      ? ['Coba sebagai petugas:', ...PERAN_PETUGAS.map((peran) => `  ${address}${doorOf(peran)}`)]
      : [
          `Petugas contoh masuk di ${address}/petugas/masuk/token dengan token:`,
          ...SHOWN.map((name) => `  ${OFFICERS[name].peran.padEnd(17)} ${tokens[name]}`),
        ]
  return ['Orang buatan untuk mencoba:', ...told, ...cases, '', ...officers].join('\n')
}
