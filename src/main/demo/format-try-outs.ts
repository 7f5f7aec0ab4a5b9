import { addressOf, formatText, textOf } from '../../platform/lib/words/words.ts'
import type { OfficeBahasa } from '../../platform/lib/language.ts'
import { DEMO_PAGE } from '../../platform/web/tour-bar.tsx'
import { PERAN_PETUGAS } from '../../core/petugas/petugas.ts'
import { OFFICERS, type OfficerName } from '../../demo/simulasi/month/officers.ts'
import type { WilayahList } from '../../core/wilayah/wilayah.ts'
import { doorOf } from './demo-door.ts'
import type { DemoNotes } from './demo-notes.ts'
import { tellStories } from './stories.ts'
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

/**
 * Cases and officers to try the pages with. They are not real. Only the demo allows signing in without a token. Scripts
 * wait for the first line and read tickets and tokens, so these lines keep their words in every language.
 */
export function formatTryOuts(
  address: string,
  { tryOuts = [], stories, tokens }: DemoNotes,
  wilayah: WilayahList,
  purpose: Setara['purpose'],
  bahasa: OfficeBahasa = 'id',
): string {
  const at = (path: string) => address + addressOf(bahasa, path)
  const cases = tryOuts.flatMap(
    ({ nama_lengkap, status, status_en = status, kode_desa, tanggal_lahir, tiket, pin }) => [
      `  ${nama_lengkap}: ${bahasa === 'en' ? status_en : status}`,
      `    ${at('/kasus')}  tiket ${tiket}  PIN ${pin}`,
      `    ${at('/cek')}    desa ${wilayah.nama(kode_desa)} (${kode_desa}), lahir ${tanggal_lahir}`,
    ],
  )
  const told = tellStories(stories, bahasa).flatMap(({ nama, kata, tiket, pin }) => [
    `  ${nama}: ${kata}`,
    `    ${at('/kasus')}  tiket ${tiket}  PIN ${pin}`,
  ])
  const doors = [...PERAN_PETUGAS, 'pendamping' as const].map(
    (name) => `  ${at(doorOf(name))}  ${textOf(bahasa, `contoh.pintu.${name}.judul`)}`,
  )
  const officers =
    purpose === 'contoh'
      ? [
          textOf(bahasa, 'contoh.terminal.petugas'),
          ...doors,
          '',
          `${textOf(bahasa, 'contoh.depan.tur')}: ${at(DEMO_PAGE)}`,
        ]
      : [
          formatText(bahasa, 'contoh.terminal.token', { alamat: at('/petugas/masuk/token') }),
          ...SHOWN.map((name) => `  ${OFFICERS[name].peran.padEnd(17)} ${tokens[name]}`),
        ]
  const title = new Set([textOf('id', 'contoh.terminal.orang'), textOf(bahasa, 'contoh.terminal.orang')])
  return [...title, ...told, ...cases, '', ...officers].join('\n')
}
