import { compareRegister } from '../../../benefits/log/compare/compare-register.ts'
import { readLedgerState } from '../../../benefits/log/ledger-state.ts'
import { runAsSystem } from '../../../benefits/log/require-logged.ts'
import { openSetara } from '../../assembly/setara.ts'
import type { Config } from '../../settings/config.ts'

/** `log periksa --register`: the night's comparison, of everything at once. Exit code 1: something differs. */
export async function runCompare(config: Config): Promise<number> {
  const setara = await openSetara(config)
  try {
    const results = await compareRegister(setara, Infinity)
    for (const { hal, kode_wilayah, bagian, isUsable, differences } of results)
      if (differences.length > 0)
        console.log(
          [
            `${isUsable ? 'DITERIMA' : 'BERBEDA'}: ${hal} ${kode_wilayah} ${bagian}`.trim(),
            ...differences,
          ].join('\n  '),
        )
    const state = await runAsSystem(setara, readLedgerState)
    if (state === 'rusak' || results.some(({ isUsable }) => !isUsable)) {
      console.log(
        'Kembalikan baris itu dari cadangan, lalu ulangi. Bila tidak bisa, dua petugas menerimanya di /petugas/selisih.',
      )
      return 1
    }
    console.log(
      state !== 'belum' && state.tahap === 'siap'
        ? 'SAH: tidak ada selisih terbuka pada daftar, catatan bantuan, langkah, dan audit. Yang belum masuk log belum dicocokkan dengannya.'
        : 'Tidak ada selisih, tetapi riwayat belum seluruhnya masuk log. Jalankan pekerjanya, lalu ulangi.',
    )
    return 0
  } finally {
    await setara.close()
  }
}
