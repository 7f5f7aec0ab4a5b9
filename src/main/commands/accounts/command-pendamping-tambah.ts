import { addPendamping } from '../../../fieldwork/pendamping/pendamping-command.ts'
import type { CommandInput } from '../command.ts'
import { readDay } from '../option.ts'
import { openSetara } from '../../assembly/setara.ts'

export async function run({
  config,
  options,
  switches,
  arguments: [nama = ''],
}: CommandInput): Promise<void> {
  const tanggal_kode_etik = readDay(options, 'kode-etik') ?? ''
  const [mulai, sampai] = [readDay(options, 'mulai'), readDay(options, 'sampai')]
  const { petugas } = options
  const setara = await openSetara(config)
  try {
    const { pendamping_id, kode } = await addPendamping(setara, {
      nama,
      lembaga: options['lembaga'] ?? '',
      tanggal_kode_etik,
      ganti: switches.has('ganti'),
      ...(petugas ? { petugas } : {}),
      ...(mulai ? { mulai } : {}),
      ...(sampai ? { sampai } : {}),
    })
    // Only the code goes to standard output, so that a script can read it; the explanation goes to standard error.
    console.log(kode)
    console.error(`Kode ${nama} (nomor pendamping ${pendamping_id}), berlaku 7 hari dan sekali pakai.`)
    console.error(
      'Serahkan langsung. Dipakai di halaman /pendamping/daftar, dan tidak bisa ditampilkan lagi.',
    )
  } finally {
    await setara.close()
  }
}
