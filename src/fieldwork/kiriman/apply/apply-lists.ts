import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { addPeople } from '../../../intake/kejadian/add-people.ts'
import { addCacah } from '../../../measures/survei/record-cacah.ts'
import { attempt } from '../../../core/perkara/attempt.ts'
import { attemptBagian, holdAll } from '../bagian.ts'
import type { Applied } from '../judge-kiriman.ts'
import type { KirimanRow } from '../kiriman-store.ts'
import type { Kiriman } from '../protocol.ts'
import { pickAnswers, textOf } from '../read-kiriman.ts'
import { readProtection } from '../../../core/form/protection-question.ts'

/** Every numbered dwelling gets a row and can be drawn: the visit to it then says that no family answers there. */
const NO_NAME: Readonly<Record<string, string>> = { kosong: '(rumah kosong)', menolak: '(menolak dicacah)' }

/** One dwelling of a survey's listing. The register stays as it is. */
export async function applyCacah(act: Act, row: KirimanRow, { sasaran, jawaban }: Kiriman): Promise<Applied> {
  const { survei_id, blok } = sasaran
  if (survei_id === undefined || blok === undefined) return { bagian: holdAll('sasaran') }
  const nama_kepala = textOf(jawaban, 'nama_kepala') ?? NO_NAME[textOf(jawaban, 'penghuni') ?? '']
  const cacah = [{ ...pickAnswers(jawaban, ['nomor', 'alamat']), nama_kepala }]
  const input = { peristiwa_id: row.terima_id, survei_id, blok, cacah }
  const { kunci, sebab } = await attemptBagian(act, 'semua', () => addCacah.call(act, input))
  return { bagian: [{ kunci, sebab: sebab === 'masukan.tidak_sah' ? 'cacah' : sebab }] }
}

/** One family of a disaster list, of any size. Its tickets go back to the phone. */
export async function applyKejadian(act: Act, row: KirimanRow, kiriman: Kiriman): Promise<Applied> {
  const { sasaran, jawaban, anggota } = kiriman
  if (sasaran.kejadian_id === undefined) return { bagian: holdAll('sasaran') }
  const peristiwa_id = row.terima_id
  const orang = anggota.map((one) => ({
    ...pickAnswers(one, ['jenis_kelamin', 'umur', 'keterangan', 'nik', 'kebutuhan_mendesak', 'akomodasi']),
    nama_lengkap: textOf(one, 'nama_lengkap') ?? '',
    satu_keluarga: true,
    ...readProtection(one),
  }))
  const input = {
    ...pickAnswers(jawaban, ['tempat_sekarang', 'kerusakan', 'ditemui_langsung']),
    peristiwa_id,
    kejadian_id: sasaran.kejadian_id,
    kode_desa: textOf(jawaban, 'kode_desa') ?? '',
    orang,
  }
  // the instrument has checked the input, and the act's own form ends at one page of twelve people
  const tiket = await attempt(act, async () => {
    await requireVillage(act, input.kode_desa)
    return (await addPeople.run(act, input, null)) ?? []
  })
  if (tiket instanceof Problem) return { bagian: holdAll(tiket.code) }
  const { rows } = await sql<{ individu_id: string }>`
    select individu_id from perkara
    where perkara_id = any (${orang.map((_, n) => uuidFrom(peristiwa_id, String(n)))}::uuid[])`.execute(
    act.tx,
  )
  const tentang = rows.map((one) => one.individu_id)
  return { bagian: [{ kunci: 'semua', sebab: null }], balasan: { tiket }, tentang }
}

async function requireVillage({ tx }: Act, kode_desa: string): Promise<void> {
  const { rows } = await sql`select kode from wilayah where kode = ${kode_desa}`.execute(tx)
  if (rows.length === 0) throw new Problem('sesi.di_luar_wilayah')
}
