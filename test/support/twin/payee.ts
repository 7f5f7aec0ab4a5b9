import assert from 'node:assert/strict'
import { parse } from 'csv-parse/sync'
import { openTicket } from '../../../src/administration/akses/ticket/holder.ts'
import { sayAid } from '../../../src/channels/citizen/case/aid/aid-sms.ts'
import { sendKabar } from '../../../src/channels/citizen/sms/gateway/send-sms.ts'
import { sayStatus } from '../../../src/channels/citizen/sms/sms.ts'
import { runJadwal } from '../../../src/benefits/pembayaran/jadwal/tell-jadwal.ts'
import { announceJadwal } from '../../../src/benefits/pembayaran/jadwal/announce-jadwal.ts'
import { watchSealedPayees } from '../../../src/benefits/pembayaran/sealed/watch-sealed.ts'
import { recordKuota } from '../../../src/benefits/penetapan/record-kuota.ts'
import { insertKabar } from '../../../src/core/kabar/kabar-store.ts'
import { saveTarget } from '../../../src/core/kabar/sms-target.ts'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import { confirmChanges, storeEarlier } from '../aid/catatan-bantuan.ts'
import { NOVEMBER } from '../aid/kelayakan.ts'
import { playMonth, send } from '../aid/ministry.ts'
import { giveOwnTicket } from '../aid/pelayanan.ts'
import { openCase } from '../browser.ts'
import { caseWeb } from '../citizen/case-web.ts'
import { sendDecisions } from '../citizen/office-letters.ts'
import { readLetterTexts } from '../files/pdf-text.ts'
import { textOf } from '../pages/visitor.ts'
import { act, actor, appointElsewhere, DESA, DESA_LAIN, runWithout } from '../regency.ts'
import { pay, rank } from './history.ts'
import { askAs, handOver } from './orders.ts'
import { enterFamily, HUSBAND, MOTHER, moveAway, NEIGHBOUR, seal, type Sought } from './people.ts'
import type { Register } from './registers.ts'
import { orderTransfers } from '../aid/transfers.ts'

const FOOD = { program: 'BPNT', kode_kabkota: '3201' }
const HIS = { individu_id: HUSBAND.individu_id, kode_kabkota: '3201' }

const LEFT = { individu_id: MOTHER.individu_id, mulai: '2026-12-01', bukti: 'Katanya.' }

/** The ways in which the mother vanishes from her village's sight. */
const FATES = {
  sealed: (register: Register) => seal(register, MOTHER),
  otherRegency: (register: Register) => moveAway(register, MOTHER),
  otherVillage: (register: Register) =>
    askAs(register, 'verifikator', '/api/v1/individu/moveIndividu', {
      ...LEFT,
      peristiwa_id: uuidFrom('pisah'),
      kode_desa: DESA_LAIN,
      sekeluarga: false,
    }),
}

export type Fate = keyof typeof FATES
export type Scene = Awaited<ReturnType<typeof createScene>>

/** A family whose November has gone to the bank in the mother's name, and what happens to it in December. */
export async function createScene(register: Register, { isAlone, fate }: { isAlone: boolean; fate: Fate }) {
  const { testDb, app } = register
  await listNovember(register, isAlone)
  const ticket = await giveOwnTicket(register, HUSBAND)
  let minute = 10
  const goTo = (day: string): Promise<void> => testDb.setJam(`2026-12-${day}T10:${(minute += 1)}:00+07:00`)
  return {
    readHis: () => readHis(register, ticket),
    async findOrdered(periode = '2026-11'): Promise<string[]> {
      const { rows } = await testDb.owner.query(
        `select nama_lengkap from perintah join individu using (individu_id, kode_kabkota)
         where program = 'BPNT' and periode = $1 and kode_kabkota = '3201' order by 1`,
        [periode],
      )
      return rows.map((row) => row.nama_lengkap)
    },
    async vanish(): Promise<void> {
      await goTo('02')
      await appointElsewhere(register, 'tarno', '3301')
      await FATES[fate](register)
    },
    async announce(periode: string): Promise<void> {
      const day = { program: 'BPNT', wilayah: '3201', hari_salur: '2026-12-30', tempat_salur: 'Kantor Pos' }
      await send(register, 'budi', announceJadwal, { ...day, periode })
      await runJadwal(register.setara, actor('sistem'), FOOD)
    },
    report: () => pay(register, [NEIGHBOUR, MOTHER]),
    async reportDecember({ nik }: Pick<Sought, 'nik'>, tanggal: string): Promise<void> {
      const table = `nik,program,periode,keadaan,tanggal,jumlah\n${nik},BPNT,2026-12,dibayar,${tanggal},200000`
      const berkas_pembayaran = await register.setara.berkas.put(Buffer.from(table), 'expires')
      const sent = {
        peristiwa_id: uuidFrom('bayar', tanggal),
        berkas_pembayaran,
        bacaan: { 'semua.ralat': 'tidak' },
      }
      await askAs(register, 'kepala_opd', '/api/v1/pembayaran/recordPembayaran', sent)
    },
    async complain(): Promise<void> {
      await goTo('03')
      const { reader, sesi } = await openCase(app, ticket)
      const said = { sesi, id: uuidFrom('lapor'), kolom: 'pembayaran', program: 'BPNT', isi: 'Belum cair.' }
      await reader.post('/kasus/lapor', said)
      assert.equal((await testDb.owner.query(`select from perkara where jenis = 'perubahan'`)).rowCount, 1)
    },
    async part(): Promise<void> {
      const left = { ...LEFT, peristiwa_id: uuidFrom('pisah') }
      if (fate === 'sealed') await askAs(register, 'verifikator', '/api/v1/individu/leaveKeluarga', left)
      await confirmChanges(register)
    },
    list: (periode: string) => listMonth(register, isAlone, periode),
    take: (isi_daftar: 'dilindungi' | 'susulan', periode: string) => take(register, isi_daftar, periode),
    goTo,
  }
}

async function listMonth(register: Register, isAlone: boolean, periode: string): Promise<string[]> {
  if (!isAlone) await playMonth(register, { ...NOVEMBER, periode, benih: `padi ${periode}` })
  await register.testDb.setJam(`${periode}-29T09:00:00+07:00`)
  const rows = await take(register, 'semua', periode)
  await runJadwal(register.setara, actor('sistem'), FOOD)
  await watchSealedPayees(register.setara, actor('sistem'))
  return rows
}

/** Payee, month and rupiah of the family's rows in a file. */
async function take(...list: Parameters<typeof handOver>): Promise<string[]> {
  return parse<Record<string, string>>(await handOver(...list), { bom: true, columns: true })
    .filter((row) => row['nama_lengkap'] !== NEIGHBOUR.nama_lengkap)
    .map((row) => `${row['nama_lengkap']} ${row['periode']} ${row['jumlah']}`)
    .toSorted()
}

async function listNovember(register: Register, isAlone: boolean): Promise<void> {
  await enterFamily(register, [NEIGHBOUR])
  await enterFamily(register, [MOTHER, HUSBAND])
  await rank(register, [NEIGHBOUR, MOTHER])
  if (isAlone) {
    await runWithout(register)
    const fact = { ...FOOD, status: 'ikut', sumber: 'impor', tanggal_sumber: '2026-10-01' } as const
    const families = [NEIGHBOUR, MOTHER].map(({ keluarga_id }) => ({
      ...fact,
      keluarga_id,
      kepesertaan_id: keluarga_id,
    }))
    await storeEarlier(register, families)
  } else {
    await send(register, 'ratna', recordKuota, { ...FOOD, periode: '2026-11', jumlah: 4, dasar: 'SK 9/2026' })
    await playMonth(register, NOVEMBER)
  }
  await register.testDb.setJam('2026-11-29T09:00:00+07:00')
  await handOver(register, 'semua')
  await orderTransfers(register, { [MOTHER.nik]: '7310984265' })
  await register.work()
  await act(register, 'budi', (a) => saveTarget(a, [{ ...HIS, nomor: '6281234567001' }]))
}

/** His page, the reply to STATUS, the messages that go out now, and a letter about the month. */
async function readHis(register: Register, ticket: { tiket: string; pin: string }): Promise<string[]> {
  const { setara, app } = register
  await register.work()
  const sent: string[] = []
  const gateway = {
    send: async ({ text }: { text: string }) => uuidFrom(text, String(sent.push(text))),
    close: async () => {},
  }
  await sendKabar({ ...setara, purpose: 'nyata', open: { sms: async () => gateway } }, actor('sistem'))
  const notice = {
    ...HIS,
    kode: 'penetapan.hasil',
    pembawa: 'desa',
    kode_desa: DESA,
    periode: '2026-12',
  } as const
  await act(register, 'sistem', (a) => insertKabar(a, [notice]))
  const letters = readLetterTexts(await sendDecisions(register)).filter((one) =>
    one.includes(HUSBAND.nama_lengkap),
  )
  const own = await caseWeb(setara).desk.read(
    (await openTicket(setara, ticket.tiket, ticket.pin)) ?? assert.fail(),
  )
  const page = textOf((await openCase(app, ticket)).body, ' ').replaceAll(/\s+/g, ' ')
  return [page, sayAid('id', own, sayStatus('id', own)), sent.toSorted().join('\n'), letters.join('\n')]
}
