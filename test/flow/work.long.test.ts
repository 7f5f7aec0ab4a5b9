import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { isInInbox } from '../support/acts/offered.ts'
import { WORK_ITEMS } from '../support/acts/work-items.ts'
import { clientOf, createOfficeApp, doorsOf } from '../support/office-client.ts'
import { useLink } from '../support/accounts.ts'
import { invitePetugas } from '../../src/core/petugas/petugas-command.ts'
import { OFFICE_INPUTS } from '../support/acts/office-inputs.ts'
import { playerOf, isOfficer, OFFICERS } from '../support/acts/walk.ts'
import { WORK } from '../../src/main/assembly/features.ts'
import { actor, act, runWithout, createRegency } from '../support/regency.ts'
import { askForHelp } from '../support/citizen/pertolongan.ts'
import { createCase, paraf, sendOffice, step, verify } from '../support/cases.ts'
import { findWorkingDue } from '../../src/core/periode/holidays.ts'
import { addPeriode } from '../../src/core/periode/wib.ts'
import { createTestDatabase } from '../support/database.ts'
import { loadCalendar } from '../../src/core/periode/load-calendar.ts'
import { tellKematian } from '../../src/records/padan/kematian/settle-kematian.ts'
import { readMenuCount, readTaskRows } from '../support/pages/inbox.ts'
import { recordAbsence } from '../../src/administration/kantor/record-absence.ts'
import { uuidFrom } from '../../src/platform/lib/uuid.ts'
import type { Actor } from '../../src/platform/db/transaction.ts'
import type { Work } from '../../src/core/work/work.ts'
import { readWork } from '../../src/core/work/read-work.ts'
import { recordLayanan, WHOLE_NATION } from '../../src/platform/db/installation/layanan.ts'
import { say, findWords } from '../../src/platform/lib/language.ts'
import { DAY_MS } from '../../src/platform/lib/duration.ts'
import { linksOf } from '../support/pages/menu.ts'
import { textOf } from '../support/pages/visitor.ts'
import { secondOf } from '../support/acts/approval.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const app = createOfficeApp(doorsOf(regency))
const ask = clientOf(app)
await loadCalendar(testDb.owner, '2036-12')

/** The row of some work in one of the home page's tables. */
async function findRow(
  who: Parameters<typeof ask>[0],
  table: 'menunggu' | 'terlambat' | 'peluang',
  title: string,
): Promise<string> {
  const { statusCode, body } = await ask(who, 'GET', '/petugas')
  assert.equal(statusCode, 200, body)
  const [card = ''] = new RegExp(`id="${table}".*?</section>`, 's').exec(body) ?? []
  return card.split('<tr>').find((row) => textOf(row).includes(title)) ?? ''
}

test('a death that a visit found stands once, and the menu counts what the inbox lists', async () => {
  const { tindak_lanjut_id } =
    (await OFFICE_INPUTS['settleTindakLanjut']?.({ regency, periode: '2026-11', hari: '2026-11-10' })) ?? {}
  const shown = async () => [
    Boolean(await findRow('budi', 'menunggu', 'Selesaikan temuan')),
    Boolean(await findRow('budi', 'menunggu', 'Pastikan laporan kematian')),
  ]
  assert.deepEqual(await shown(), [true, false])
  const { rows } = await testDb.owner.query('select individu_id from tindak_lanjut')
  const said = { ...rows[0], arah: 'meninggal', sumber: 'kunjungan', bukti: 'Kata tetangga.' }
  await sendOffice(regency, 'asep', tellKematian, { ...said, peristiwa_id: tindak_lanjut_id })
  assert.deepEqual(await shown(), [false, true])
  const open = async (url: string) => (await ask('budi', 'GET', url)).body
  const count = async (url: string) => readMenuCount(await open(url))
  const total = (await readTaskRows(open)).length
  assert.equal(await count('/petugas/program'), total)
  await askForHelp(regency, 'Minta ditelepon')
  assert.equal(await count('/petugas/pertolongan'), total + 1, 'its own page counts at once')
})

test('the head sees who is awaited for a late case, and at once when that officer is away', async () => {
  await createCase(regency, 'Bu Euis', 'diajukan', 'desa')
  await testDb.owner.query(
    `update penugasan set sampai = '2026-11-01' where peran = 'operator_desa' and petugas_id <> $1`,
    [regency.petugas.rina],
  )
  const row = () => findRow('hendra', 'terlambat', 'Susun daftar awal')
  assert.equal(await row(), '')
  const away = { petugas_id: regency.petugas.rina, mulai: '2026-11-10', hari_terakhir: '2026-11-23' }
  await sendOffice(regency, 'hendra', recordAbsence, { ...away, peristiwa_id: uuidFrom('cuti') })
  assert.match(await row(), /rina, cuti sampai 23 Nov.*recordAbsence/)
  await testDb.setJam('2026-12-20T09:00:00+07:00')
  assert.match(textOf(await row(), ' '), /rina · Alihkan 1 terlambat dari 1 lewat \d+ hari/)
})

test('an officer whose request is refused finds that on the home page', async () => {
  const usul_id = uuidFrom('ditolak')
  const asked = { kode_program: 'BPNT', periode: '2027-01', angka_baru: 'jumlah: 250000', dasar: 'SK 9/2026' }
  await ask('ratna', 'POST', '/api/v1/program/publishProgram', { ...asked, peristiwa_id: usul_id })
  const refusal = { peristiwa_id: uuidFrom('tolak'), usul_id, sebab_penolakan: 'Angkanya keliru.' }
  await ask(playerOf('menteri'), 'POST', '/api/v1/usul_tindakan/refuseUsul', refusal)
  const [link] = linksOf(await findRow('ratna', 'peluang', 'Baca pengajuan'))
  assert.match((await ask('ratna', 'GET', link?.href ?? '')).body, /Angkanya keliru/)
})

const DEPUTY = actor('yanto', 'kepala_opd')

test('a case waits for no head whose account is unconfirmed', async () => {
  const { perkara_id } = await createCase(regency, 'Bu Onah', 'usul_tidak_layak', 'langsung')
  assert.equal(await isInInbox(regency, { ...DEPUTY, isUnconfirmed: true }, perkara_id), false)
  assert.equal(await isInInbox(regency, DEPUTY, perkara_id), true)
})

test('a take-back waits for no head who has checked the case in another role', async () => {
  const { perkara_id } = await createCase(regency, 'Bu Imas', 'terverifikasi_lapangan', 'langsung')
  await verify(regency, perkara_id, 'layak', actor('yanto', 'verifikator'))
  await paraf(regency, perkara_id, 'budi', 'mergeUsulan', 'duplikat')
  await step(regency, perkara_id, 'hendra', 'mergeUsulan', 'duplikat')
  const back = (who: Parameters<typeof ask>[0]) =>
    ask(who, 'POST', `/api/v1/perkara/${perkara_id}/takeBackStep`, {
      peristiwa_id: uuidFrom(perkara_id, who),
      ke: 'layak',
      sebab_ditarik: 'Salah klik.',
    })
  assert.equal((await back('budi')).statusCode, 200)
  assert.equal(await isInInbox(regency, DEPUTY, perkara_id), false)
  assert.equal((await back('yanto.kepala_opd')).json().code, 'perkara.orang_sama')
  assert.equal(await isInInbox(regency, 'hendra', perkara_id), true)
  assert.equal((await back('hendra')).statusCode, 200)
})

test('a head does not confirm his own appointment, and refuses it if there is no other head', async () => {
  await runWithout(regency)
  await useLink(regency, app, await invitePetugas(regency.setara, regency.petugas.yanto))
  const sent = { peristiwa_id: uuidFrom('admin'), admin_id: regency.petugas.yanto, dasar: 'SK 3/2026' }
  assert.equal((await ask('budi', 'POST', '/api/v1/admin/appointAdmin', sent)).statusCode, 200)
  assert.equal(await isInInbox(regency, DEPUTY, sent.peristiwa_id), false)
  assert.equal(await isInInbox(regency, 'hendra', sent.peristiwa_id), true)
  const endHead = (sampai: string | null) =>
    testDb.owner.query('update penugasan set sampai = $1 where petugas_id = $2', [
      sampai,
      regency.petugas.hendra,
    ])
  await endHead('2026-11-01')
  assert.equal(await isInInbox(regency, DEPUTY, sent.peristiwa_id), true)
  const refusal = {
    peristiwa_id: uuidFrom('bukan admin'),
    usul_id: sent.peristiwa_id,
    sebab_penolakan: 'Tentang saya.',
  }
  assert.equal(
    (await ask('yanto.kepala_opd', 'POST', '/api/v1/usul_tindakan/refuseUsul', refusal)).statusCode,
    200,
  )
  await endHead(null)
  await runWithout(regency, [])
})

test('every source has a title, and a deadline with an entry in work-items.ts or a reason for none', () => {
  assert.deepEqual(
    WORK.filter(({ name }) => !findWords(`tugas.${name}`)),
    [],
  )
  assert.deepEqual(
    WORK.filter(({ cost, undated }) => cost.class === 'opportunity' && !undated),
    [],
  )
  const dated = WORK.filter(({ undated }) => !undated).map(({ name }) => name)
  assert.deepEqual(Object.keys(WORK_ITEMS).toSorted(), dated.toSorted())
})

/** The first officer for whom something of this source waits, with the item that is due first. */
async function findOwner(
  work: Work,
): Promise<{ who: Parameters<typeof ask>[0]; owner: Actor; due: Date; newest: unknown }> {
  for (const peran of work.owners.filter(isOfficer))
    for (const who of [...OFFICERS[peran], secondOf(peran, peran)]) {
      const [open] = await act(regency, actor(who, peran), (own) => readWork(own, [work], 'owner'))
      if (!open) continue
      const due = open.items[0]?.due ?? assert.fail('no deadline')
      return { who: `${who}.${peran}`, owner: actor(who, peran), due, newest: open.items.at(-1)?.due }
    }
  return assert.fail('it waits for nobody')
}

const WORKING_DAYS: Readonly<Record<string, number>> = {
  serahkan_berkas: 5,
  tanda_terima: 5,
  catat_jawaban: 3,
  pengakuan: 2,
  temuan: 5,
  kiriman: 5,
}

/** The office takes the 11th to the 13th off, of which one at least is a weekday. Returns the end of a deadline from the 10th. */
async function closeOffice(periode: string, count: number): Promise<Date> {
  const days = { nama_libur: 'Libur daerah', tanggal: `${periode}-11`, hari_libur: 3, dasar: 'SK 4/2027' }
  const sent = { ...days, peristiwa_id: uuidFrom('libur', periode) }
  assert.equal((await ask('agus', 'POST', '/api/v1/hari_libur/addHoliday', sent)).statusCode, 200)
  return act(regency, 'sistem', (own) => findWorkingDue(own, '3201', count))
}

for (const [n, [name, make]] of Object.entries(WORK_ITEMS).entries())
  test(`${name}: once overdue, it is late for its owner and its supervisors`, async () => {
    const work = WORK.find((one) => one.name === name) ?? assert.fail('no such source')
    const periode = addPeriode('2027-01', n)
    await testDb.setJam(`${periode}-10T09:00:00+07:00`)
    await runWithout(regency, [])
    await recordLayanan(testDb.owner, [WHOLE_NATION])
    const count = WORKING_DAYS[name]
    const afterDaysOff = count && (await closeOffice(periode, count))
    await make({ regency, periode, hari: `${periode}-10` }, ask)
    if (work.tanpa) await runWithout(regency)
    const { who, owner, due, newest } = await findOwner(work)
    if (work.cost.kind === 'persetujuan' || name === 'pengakuan') {
      const open = await act(regency, { ...owner, isUnconfirmed: true }, (own) =>
        readWork(own, [work], 'owner'),
      )
      assert.deepEqual(open, [], 'an unconfirmed account approves nothing')
    }
    if (afterDaysOff) assert.deepEqual(newest, afterDaysOff, 'the office’s days off do not count')
    const now = await act(regency, 'sistem', async (own) => own.now)
    await testDb.setJam(new Date(Math.max(now.getTime(), due.getTime() + DAY_MS)).toISOString())
    const title = say(`tugas.${name}`)
    const open = async (url: string) => (await ask(who, 'GET', url)).body
    const rows = await readTaskRows(open, `/petugas/tugas?golongan=${work.cost.kind}&lewat=ya`)
    const own = rows.find((row) => textOf(row).includes(title)) ?? ''
    assert.match(own, /"tag bad">lewat/, who)
    for (const peran of work.whenLate.filter((one) => !work.owners.includes(one)))
      assert.match(await findRow(playerOf(peran), 'terlambat', title), /"tag bad">lewat/, peran)
    const links = linksOf(own)
    assert.match(own, /<\/b> <span class="hint">\S/, 'the row says whom or what it is about')
    const { href } = links.find(({ text }) => text.includes(title)) ?? assert.fail('no link')
    // this app lacks the pages of other folders
    if (app.findRoute({ method: 'GET', url: href }))
      assert.equal((await ask(who, 'GET', href)).statusCode, 200, href)
  })
