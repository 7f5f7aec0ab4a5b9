import { Type } from 'typebox'
import { insertRows } from '../../../src/platform/db/insert-rows.ts'
import { openKelayakan } from '../../../src/benefits/kelayakan/open-kelayakan.ts'
import { dateOf } from '../../../src/core/periode/wib.ts'
import { addDays } from '../../../src/platform/lib/date.ts'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import { openKejadian } from '../../../src/intake/kejadian/acts.ts'
import { recordKematian } from '../../../src/core/penduduk/kematian/record-kematian.ts'
import { openPerbaikan } from '../../../src/records/padan/perbaikan/open-perbaikan.ts'
import { submitPerubahan } from '../../../src/records/perubahan/submit-perubahan.ts'
import { submitPengaduan } from '../../../src/oversight/pengaduan/submit-pengaduan.ts'
import type { CaseAct } from '../../../src/core/perkara/act.ts'
import { type Kind, type Step, stepsOn } from '../../../src/core/perkara/steps.ts'
import { takeAll } from '../../../src/core/perkara/take.ts'
import { KINDS } from '../../../src/main/assembly/features.ts'
import { reviewKeberatan } from '../../../src/oversight/keberatan/decide-keberatan.ts'
import { submitKeberatan } from '../../../src/oversight/keberatan/submit-keberatan.ts'
import { openRujukan } from '../../../src/intake/rujukan/open-rujukan.ts'
import { submitUsulan } from '../../../src/intake/usulan/submit-usulan.ts'
import { recordMusyawarah } from '../../../src/benefits/verifikasi/musyawarah/record-musyawarah.ts'
import { createRecipient } from '../aid/kelayakan.ts'
import { askFor, offer } from '../aid/pelayanan.ts'
import { askAgain, createAddition, createByNik, createInsured, proposeEnd, reach } from '../aid/pbi.ts'
import { actOn, createCase, holderOf, type Jalur, meeting, sendOffice } from '../cases.ts'
import { type Samples, sampleOf } from './forms.ts'
import { objectTo } from '../citizen/sanggahan.ts'
import { act, actor, createCitizen, DESA, type Regency } from '../regency.ts'
import { actorFor } from './walk.ts'

/** Creates a case of a kind, on the branch of the wanted step. Its id is derived from the name. */
export async function beginCase(regency: Regency, kind: Kind, goal: Step, nama: string): Promise<string> {
  const perkara_id = uuidFrom(kind.jenis, nama)
  const ids = { perkara_id, peristiwa_id: uuidFrom(kind.jenis, nama, 'mulai') }
  switch (kind.jenis) {
    case 'usulan':
      return beginUsulan(regency, goal, nama)
    case 'sanggahan': {
      const alasan = goal.jalur === 'layak' ? 'belum_masuk' : 'aset'
      await createCitizen(regency, nama)
      await objectTo(regency, nama, { perkara_id, alasan })
      return perkara_id
    }
    case 'keberatan': {
      const ended = goal.jalur === 'daerah' ? 'tidak_layak' : 'tidak_ditetapkan'
      const { perkara_id: akar_id } = await createCase(regency, nama, ended, 'langsung')
      const input = {
        ...ids,
        ke: 'diajukan' as const,
        akar_id,
        kanal: 'web' as const,
        isi: 'Bukan rumah saya.',
      }
      await act(regency, holderOf(akar_id), (a) => submitKeberatan.take(a, [input]))
      // the reviewer initials what a grant would do to the other case
      const alasan = goal.ke === 'dikabulkan' ? 'kabul' : 'tolak'
      const advice = {
        perkara_id,
        peristiwa_id: uuidFrom(perkara_id, 'saran'),
        ke: 'ditelaah' as const,
        alasan,
      } as const
      const reviewer = goal.jalur === 'daerah' ? 'sri' : 'joko'
      if (goal.dari === 'ditelaah') await act(regency, reviewer, (a) => reviewKeberatan.take(a, [advice]))
      return perkara_id
    }
    case 'pengaduan': {
      const said = { kanal: 'web', kode_desa: DESA, jenis_pengaduan: 'suap', isi: 'Diminta uang.' } as const
      await actOn(regency, perkara_id, 'warga', (a) =>
        submitPengaduan.take(a, [{ ...ids, ke: 'diterima', ...said }]),
      )
      return perkara_id
    }
    case 'perubahan': {
      const { individu_id, kode_desa } = await createCitizen(regency, nama)
      const wish = { kolom: 'pekerjaan', benar: 'petani', nama_lengkap: nama, tanggal_lahir: null } as const
      const jalur = goal.jalur as 'desa'
      await actOn(regency, perkara_id, 'warga', (a) =>
        submitPerubahan.take(a, [
          { ...ids, ...wish, ke: 'diajukan', kanal: 'web', jalur, individu_id, kode_desa },
        ]),
      )
      return perkara_id
    }
    case 'perbaikan': {
      const { individu_id, kode_desa } = await createCitizen(regency, nama)
      const jalur = goal.jalur as 'ganda'
      const answer = { pemadanan_id: ids.peristiwa_id, individu_id, status: jalur, sumber: 'dukcapil' }
      await act(regency, 'sistem', async (a) => {
        await insertRows(a.tx, 'pemadanan', [{ ...answer, kode_kabkota: kode_desa.slice(0, 4) }])
        const said = {
          keterangan_id: ids.peristiwa_id,
          individu_id,
          arah: 'meninggal',
          sumber: 'dukcapil',
        } as const
        if (goal.jalur === 'meninggal') await recordKematian(a, said)
        const task = { ...ids, ke: 'terbuka' as const, individu_id, kode_desa, jalur }
        await openPerbaikan.take(a, [{ ...task, acuan: ids.peristiwa_id }])
      })
      return perkara_id
    }
    case 'kejadian': {
      const event = { jenis_kejadian: 'bencana', nama, nomor_kejadian: '12', dasar: 'SK 12/2026' } as const
      const input = { ...ids, ...event, ke: 'pendataan' as const, kode_kabkota: DESA.slice(0, 4) }
      await act(regency, 'ratna', (a) => openKejadian.take(a, [{ ...input, berlaku_sampai: '2099-01-01' }]))
      return perkara_id
    }
    case 'rujukan': {
      const root = goal.jalur === 'khusus' ? await createCase(regency, nama, 'diajukan', 'khusus') : null
      const { individu_id } = root?.warga ?? (await createCitizen(regency, nama))
      const about = { individu_id, ...(root && { akar_id: root.perkara_id }) }
      await act(regency, 'sistem', (a) => openRujukan.take(a, [{ ...ids, ...about, ke: 'dibuka' }]))
      return perkara_id
    }
    case 'pelayanan':
      await askFor(regency, perkara_id, await createCitizen(regency, nama), 'alat_bantu')
      return perkara_id
    case 'pbi':
      return beginPbi(regency, goal, nama)
    case 'kelayakan': {
      const { individu_id } = await createRecipient(regency, nama)
      const sumber_kelayakan = goal.jalur === 'lain' ? 'lapangan' : 'keinginan_sendiri'
      const said = { individu_id, program: 'BPNT', sumber_kelayakan, bukti: 'Ada mobil.' } as const
      await act(regency, 'rina', (a) => openKelayakan.take(a, [{ ...ids, ke: 'diperiksa', ...said }]))
      return perkara_id
    }
    default:
      await openCase(regency, kind, goal, { ...ids, nama })
      return perkara_id
  }
}

/** Takes the act that opens the branch of the wanted step, with input derived from its fields. */
async function openCase(
  regency: Regency,
  kind: Kind,
  { jalur }: Step,
  { nama, ...ids }: { nama: string; perkara_id: string; peristiwa_id: string },
): Promise<void> {
  const first = stepsOn(kind, []).find((step) => step.dari === 'belum_ada' && step.jalur === jalur)
  const declared = KINDS.flatMap(({ acts }) => acts).find(
    (one) => one.kind === kind && one.tindakan === first?.tindakan,
  )
  if (!first || !declared) throw new Error(`no act opens a case of ${kind.jenis} on ${jalur}`)
  const { ke, peran, kelas } = first
  const samples = { jalur, ...(await samplesFor(regency, declared, nama)) }
  const input = sampleOf({ ...declared.fields, ...declared.ke[ke] }, samples)
  const who = peran === 'pembuat' ? holderOf(ids.perkara_id) : actorFor(kind, peran, kelas)
  await act(regency, who, (a) => takeAll(a, declared, [{ ...input, ...ids, ke }]))
}

async function beginPbi(regency: Regency, { jalur, tindakan }: Step, nama: string): Promise<string> {
  if (jalur === 'tambah') return createAddition(regency, nama, false)
  if (jalur !== 'hapus') return askAgain(regency, await createCitizen(regency, nama), jalur as 'darurat')
  const perkara_id = await proposeEnd(regency, await createInsured(regency, nama))
  // the time to answer has passed
  if (tindakan === 'confirmPenghapusan') await reach(regency, perkara_id, '2026-10-20T09:00:00+07:00')
  return perkara_id
}

async function beginUsulan(regency: Regency, { jalur, tindakan }: Step, nama: string): Promise<string> {
  const { perkara_id, warga } = await createCase(regency, nama, 'diajukan', jalur as Jalur)
  if (tindakan !== 'mergeUsulan') return perkara_id
  // of two proposals for one person, the newer one ends
  const twin = uuidFrom('kembaran', nama)
  const said = { jalur: 'desa', kanal: 'loket', jenis_usulan: 'masuk_dtks', sumber_usulan: 'warga' } as const
  await act(regency, 'rina', (a) =>
    submitUsulan.take(a, [{ ...warga, ...said, ke: 'diajukan', perkara_id: twin, peristiwa_id: twin }]),
  )
  return [perkara_id, twin].toSorted().at(-1) ?? twin
}

/** Values that an act needs but its schema doesn't describe: existing people, cases and meetings. */
export async function samplesFor(
  regency: Regency,
  { tindakan, begin, fields }: CaseAct,
  nama: string,
): Promise<Samples> {
  const samples = {
    ...{ kode_kabkota: DESA.slice(0, 4), berlaku_sampai: '2099-01-01' },
    ...{ kode_desa: DESA, periode: '2026-11', tanggal: '2026-11-09', nik: nikOf(nama) },
    ...{
      bukti: 'Rumah dua lantai, dua mobil.',
      tanggal_lahir: '1961-08-17',
      sumber: 'keluarga',
      nama_lengkap: nama,
    },
  }
  if (tindakan === 'decideMusyawarah') {
    const { musyawarah_id } = await sendOffice(regency, 'rina', recordMusyawarah, meeting(nama))
    return { ...samples, musyawarah_id }
  }
  if (tindakan === 'recordTyping')
    return { ...samples, diketik_pada: await act(regency, 'sistem', async ({ now }) => dateOf(now)) }
  if (tindakan === 'arrangeVisit')
    return {
      ...samples,
      hari_janji: await act(regency, 'sistem', async ({ now }) => addDays(dateOf(now), 30)),
    }
  if (tindakan === 'sendPelayanan') return { ...samples, penyedia_id: await offer(regency, 'alat_bantu') }
  if (tindakan === 'movePerubahan') return { ...samples, mulai: '2026-11-02', kode_kabkota_tujuan: '3471' }
  if (tindakan === 'visitPerubahan') return { ...samples, pengunjung_id: actor('asep').petugas_id }
  if (tindakan === 'submitKeberatan')
    return { ...samples, akar_id: (await createCase(regency, nama, 'tidak_layak', 'langsung')).perkara_id }
  if (['startPbi', 'startReaktivasi', 'proposePenghapusan'].includes(tindakan))
    await createByNik(regency, nama, samples.nik, tindakan === 'proposePenghapusan')
  // the first reason of the list needs somebody who is listed
  if (tindakan === 'startPbi') return { ...samples, sumber_pbi: 'phk' }
  // the first reason of the list needs a proven death
  if (tindakan === 'proposePenghapusan') return { ...samples, alasan: 'mampu' }
  if (['openKelayakan', 'openAkses'].includes(tindakan))
    return { ...samples, ...(await createRecipient(regency, `Orang ${nama}`)) }
  if (tindakan === 'confirmKelayakan') await tellLongAgo(regency, uuidFrom('kelayakan', nama))
  const person = begin && fields?.['individu_id']
  if (person && !Type.IsOptional(person))
    return { ...samples, ...(await createCitizen(regency, `Orang ${nama}`)) }
  return samples
}

/** The notice of this case reached the person twenty days ago. */
async function tellLongAgo({ testDb }: Regency, perkara_id: string): Promise<void> {
  await testDb.owner.query(
    `insert into diberitahu (perkara_id, urutan, ke, waktu, kode_kabkota)
     select perkara_id, urutan, status, jam() - interval '20 days', kode_kabkota from perkara where perkara_id = $1`,
    [perkara_id],
  )
}

/** Sixteen digits that belong only to this name. */
function nikOf(nama: string): string {
  const digits = BigInt(`0x${uuidFrom('nik', nama).slice(0, 8)}`) % 10_000_000_000n
  return `320101${String(digits).padStart(10, '0')}`
}
