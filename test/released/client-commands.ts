import { join } from 'node:path'
import { OFFICERS } from '../../src/demo/simulasi/month/officers.ts'
import type { Release } from '../support/repository/release.ts'
import { IMPORTED, writePeople } from './people.ts'
import { call, callCommand, DESA, KABKOTA, type Site } from './site.ts'

/** The commands that an office's scripts run on a register in use. */
export async function runCommands(site: Site, { format }: Release): Promise<void> {
  const run = (...argv: string[]) => callCommand(site, ...argv)
  const dasar = ['--dasar', 'SK 9/2026']
  const changed = { NIK: ['3201015708619999'] }
  await run('migrasi')
  await run('petugas', 'tambah', 'Teguh', '--peran', 'dukcapil', '--wilayah', KABKOTA, ...dasar)
  site.tokens['teguh'] = (await run('petugas', 'token', 'Teguh')).stdout.trim()
  await call(site, 'new token', 'teguh', '/dukcapil/perubahan', changed)
  await run('petugas', 'token', 'Teguh', '--cabut')
  await call(site, 'revoked token', 'teguh', '/dukcapil/perubahan', changed)
  await run('petugas', 'token', 'Tidak Ada')
  await run('lembaga', 'tambah', 'Yayasan Kenanga', '--kecamatan', DESA.slice(0, 6), ...dasar)
  await run('pemadanan', 'laporan', '--kabkota', KABKOTA, '--periode', '2026-11')
  const proposals = [
    'impor',
    'usulan',
    writePeople(site, IMPORTED + 6, 2),
    '--petugas',
    OFFICERS.operator.nama,
  ]
  await run(...proposals, '--uji')
  await run(...proposals, '--hasil', join(site.home, 'hasil.csv'))
  await run('tidak-ada')
  if (format === 1) {
    await run('daftar', '--kabkota', KABKOTA, '--keadaan', 'buka', ...dasar)
    return
  }
  const register = ['impor', 'register', writePeople(site, IMPORTED + 8, 2), '--petugas', OFFICERS.admin.nama]
  await run(...register, '--asal', 'DTKS', '--tanggal', site.hari, '--simpan')
}
