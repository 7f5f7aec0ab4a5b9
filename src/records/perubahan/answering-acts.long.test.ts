import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { sampleOf } from '../../../test/support/acts/forms.ts'
import { DOKUMEN_SAMPLE } from '../../../test/support/acts/without.ts'
import { confirmNotes } from '../../../test/support/aid/catatan-bantuan.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { createOfficeClient, type Signed } from '../../../test/support/office-client.ts'
import { createPasangan, mergePasangan } from '../../../test/support/records/pasangan.ts'
import {
  act,
  actor,
  createCitizen,
  createRegency,
  DESA,
  DESA_LAIN,
  runWithout,
} from '../../../test/support/regency.ts'
import { runPindah } from '../../benefits/pbi/move-insured.ts'
import { nomorSementara } from '../../core/penduduk/individu.ts'
import { officeActsOf } from '../../core/perkara/office/declared.ts'
import { ACTS } from '../../main/assembly/features.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { openWish } from './details.ts'
import type { KolomLaporan } from './kolom.ts'
import { submitPerubahan } from './submit-perubahan.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
await runWithout(regency)
const ask = createOfficeClient(regency)
const OFFICE_ACTS = officeActsOf(ACTS)
const SAMPLES = { ...DOKUMEN_SAMPLE, mulai: '2026-11-09', hubungan_keluarga: 4, dasar: 'SK 9/2026' }

/** Takes an act through the API, by each of these officers in turn. Returns its id. */
async function take(tindakan: string, said: object, officers: readonly Signed[] = ['budi']): Promise<string> {
  const { noun, fields } = OFFICE_ACTS.find((one) => one.tindakan === tindakan) ?? assert.fail(tindakan)
  const required = Object.entries(SAMPLES).filter(([name]) => name in fields)
  const peristiwa_id = randomUUID()
  const sent = { ...sampleOf(fields, { ...Object.fromEntries(required), ...said }), peristiwa_id }
  for (const who of officers) {
    const answer = await ask(who, 'POST', `/api/v1/${noun}/${tindakan}`, sent)
    assert.equal(answer.statusCode, 200, answer.body)
  }
  return peristiwa_id
}

/** The mother asks. The stranger is in no family of hers. */
type People = Record<'mother' | 'child' | 'stranger', string>

interface Answer {
  /** The kinds of request that the act answers. */
  matters: readonly KolomLaporan[]
  /** What happened before the request. */
  before?(people: People): Promise<string>
  take(people: People, earlier: string): Promise<unknown>
}

const OF_FAMILY = ['keluarga', 'pembayaran', 'ditandai', 'lainnya'] as const
const OF_AID = ['pembayaran', 'nik_dipakai', 'ditandai', 'lainnya'] as const
const ALL = ['keluarga', ...OF_AID] as const
const TWO: readonly Signed[] = ['budi', 'hendra']

const join = (individu_id: string, host: string): Promise<string> =>
  take('joinKeluarga', { individu_id, nomor_anggota: nomorSementara(host) })

async function merge({ child, stranger }: People): Promise<string> {
  const pasangan_id = await createPasangan(regency, child, stranger)
  await mergePasangan(regency, pasangan_id)
  return pasangan_id
}

function onChild(tindakan: string, matters: Answer['matters'], said: object = {}): Record<string, Answer> {
  return { [tindakan]: { matters, take: ({ child }) => take(tindakan, { individu_id: child, ...said }) } }
}

function onMother(
  tindakan: string,
  matters: Answer['matters'],
  said: object = {},
  by?: readonly Signed[],
): Record<string, Answer> {
  return {
    [tindakan]: { matters, take: ({ mother }) => take(tindakan, { individu_id: mother, ...said }, by) },
  }
}

const ANSWERS: Readonly<Record<string, Answer>> = {
  ...onMother('addAnggota', OF_FAMILY, { nama_lengkap: 'Dodi Pulang', orang_lain: true }),
  ...onMother('reportKelahiran', OF_FAMILY),
  ...onMother('recordKuasa', OF_AID, { cara_terima: 'diantar' }, TWO),
  ...onMother('recordAkomodasi', ['lainnya'], { akomodasi: ['huruf_besar'] }),
  ...onMother('recordKehamilan', ['lainnya'], { perkiraan_lahir: '2027-03-01' }),
  ...onMother('sealIndividu', ['lainnya']),
  ...onMother('rankKeluarga', ['ditandai', 'lainnya'], { sumber_desil: 'DTSEN', tanggal: '2026-11-09' }, TWO),
  ...onChild('leaveKeluarga', OF_FAMILY),
  ...onChild('recordPerceraian', OF_FAMILY),
  ...onChild('recordKepergian', OF_FAMILY),
  ...onChild('recordKepulangan', OF_FAMILY),
  ...onChild('moveIndividu', OF_FAMILY, { kode_desa: DESA_LAIN, sekeluarga: false }),
  ...onChild('correctIndividu', OF_FAMILY, { nama_lengkap: 'Dodi Saputra' }),
  ...onChild('recordDisabilitas', OF_FAMILY, { sakit_menahun: 'ya' }),
  ...onChild('recordSekolah', ['lainnya'], { kelas_sekolah: 3 }),
  joinKeluarga: { matters: OF_FAMILY, take: ({ mother, stranger }) => join(stranger, mother) },
  recordPerkawinan: {
    matters: OF_FAMILY,
    take: ({ child, stranger }) =>
      take('recordPerkawinan', { individu_id: child, nomor_pasangan: nomorSementara(stranger) }),
  },
  shareHunian: {
    matters: OF_FAMILY,
    take: ({ mother, stranger }) =>
      take('shareHunian', { individu_id: mother, nomor_anggota: nomorSementara(stranger) }),
  },
  undoPeristiwa: {
    matters: OF_FAMILY,
    before: ({ child }) => take('recordKepergian', { individu_id: child }),
    take: ({ child }, peristiwa_penting_id) =>
      take('undoPeristiwa', { individu_id: child, peristiwa_penting_id }),
  },
  tellKematian: {
    matters: OF_FAMILY,
    async take({ child }) {
      await take('tellKematian', { individu_id: child, sumber: 'keluarga' })
      await take('tellKematian', { individu_id: child, sumber: 'fasilitas_kesehatan' }, ['sri'])
    },
  },
  recordPindahKeluar: {
    matters: OF_FAMILY,
    async take({ child }) {
      await take(
        'recordPindahKeluar',
        { individu_id: child, sekeluarga: false, kode_kabkota_tujuan: '3471' },
        TWO,
      )
      await confirmNotes(regency)
      await runPindah(regency.setara, actor('sistem'), {})
    },
  },
  recordKepesertaan: {
    matters: OF_AID,
    async take({ mother }) {
      await take('recordKepesertaan', { individu_id: mother, program_bantuan: 'PKH' })
      await confirmNotes(regency)
    },
  },
  unsealIndividu: {
    matters: ['lainnya'],
    before: ({ mother }) => take('sealIndividu', { individu_id: mother }),
    take: ({ mother }) => take('unsealIndividu', { individu_id: mother }, TWO),
  },
  judgePasangan: { matters: ALL, take: merge },
  unmergeIndividu: {
    matters: ALL,
    before: merge,
    take: (_people, pasangan_id) => take('unmergeIndividu', { pasangan_id }),
  },
}

/** The other acts on a person's page, by why they need no entry above. */
const OTHERS: readonly string[] = Object.values({
  openAnotherCase: ['startKeluarga', 'proposeKeluarga', 'proposePerson', 'startPerubahan', 'proposePbi'],
  openProposalsInVillage: ['requestDesil', 'requestBpjs'],
  changeNothing: ['createSuratTerdaftar', 'openDarurat', 'compareHolder', 'askPindah', 'withdrawPindah'],
  moveAsRecordPindahKeluarDoes: ['sendPindah', 'answerPindah'],
  enterPeopleAsAddAnggotaDoes: ['recordPindahMasuk', 'recordInterview'],
}).flat()

async function createPeople(nama: string): Promise<People> {
  await testDb.setJam('2026-11-10T09:00:00+07:00')
  const create = async (who: string): Promise<string> =>
    (await createCitizen(regency, `${who} ${nama}`)).individu_id
  const people = { mother: await create('Ibu'), child: await create('Anak'), stranger: await create('Tamu') }
  await join(people.child, people.mother)
  return people
}

async function request(individu_id: string, kolom: KolomLaporan): Promise<string> {
  await testDb.setJam('2026-11-10T10:00:00+07:00')
  const perkara_id = uuidFrom(individu_id, kolom)
  await act(regency, { ...actor('warga'), perkara: [perkara_id] }, (own) =>
    submitPerubahan.take(own, [
      {
        perkara_id,
        peristiwa_id: perkara_id,
        ke: 'diajukan',
        kanal: 'web',
        jalur: 'laporan_khusus',
        kolom,
        individu_id,
        nama_lengkap: 'Ibu',
        tanggal_lahir: null,
        kode_desa: DESA,
      },
    ]),
  )
  await testDb.setJam('2026-11-10T11:00:00+07:00')
  return perkara_id
}

/** The answer to closing it as changed. */
async function close(perkara_id: string): Promise<string> {
  const sent = {
    peristiwa_id: randomUUID(),
    ke: 'diubah',
    menurut: 'warga',
    bukti: 'Sudah dicatat.',
    tersegel: 'tidak',
  }
  const answer = await ask('budi', 'POST', `/api/v1/perkara/${perkara_id}/checkPerubahan`, sent)
  return answer.statusCode === 200 ? 'closed' : answer.json().code
}

test('every act on a person is known to answer a request, or not to', () => {
  const unknown = OFFICE_ACTS.filter(({ noun, tindakan }) => noun === 'individu' && !(tindakan in ANSWERS))
  assert.deepEqual(unknown.map(({ tindakan }) => tindakan).toSorted(), OTHERS.toSorted())
})

for (const [tindakan, answer] of Object.entries(ANSWERS))
  test(`${tindakan} lets a request be closed as changed: ${answer.matters.join(', ')}`, async () => {
    const people = await createPeople(tindakan)
    const earlier = (await answer.before?.(people)) ?? ''
    const requests = new Map<KolomLaporan, string>()
    for (const kolom of ALL) requests.set(kolom, await request(people.mother, kolom))
    assert.equal(await close(requests.get('lainnya') ?? ''), 'perubahan.belum_berubah')
    await answer.take(people, earlier)
    const closed: KolomLaporan[] = []
    for (const [kolom, perkara_id] of requests) if ((await close(perkara_id)) === 'closed') closed.push(kolom)
    assert.deepEqual(closed, answer.matters)
  })

test('she reads her family with the added child in it', async () => {
  const { mother } = await createPeople('Lasmi')
  const perkara_id = await request(mother, 'keluarga')
  await take('addAnggota', { individu_id: mother, nama_lengkap: 'Dodi', orang_lain: true })
  await close(perkara_id)
  const { hasil } = await act(regency, 'budi', (own) => openWish(own, perkara_id))
  assert.equal(hasil, 'Anggota keluarga: Ibu Lasmi (kepala keluarga), Anak Lasmi (anak), Dodi (anak)')
})

test('an event that was undone again, and a note about aid that waits for the head, answer nothing', async () => {
  const { mother, child } = await createPeople('Keliru')
  const perkara_id = await request(mother, 'pembayaran')
  const peristiwa_penting_id = await take('leaveKeluarga', { individu_id: child })
  await take('undoPeristiwa', { individu_id: child, peristiwa_penting_id })
  await take('recordKepesertaan', { individu_id: mother, program_bantuan: 'PKH' })
  assert.equal(await close(perkara_id), 'perubahan.belum_berubah')
})
