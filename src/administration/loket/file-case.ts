import { sql } from 'kysely'
import { type TProperties, Type } from 'typebox'
import { Value } from 'typebox/value'
import { NOT_ASKED } from '../../core/penduduk/individu.ts'
import { todayOf } from '../../core/periode/local-day.ts'
import { defineOfficeAct, type OfficeAct } from '../../core/perkara/act.ts'
import { Kata, KodeDesa, Tanggal, Uuid } from '../../core/perkara/fields.ts'
import { PROTECTION_FIELDS } from '../../core/perkara/protection/protection-wish.ts'
import { PENGUSUL, type Receipt } from '../../core/perkara/citizen/tiket.ts'
import { queueReply } from '../../intake/pertolongan/acts.ts'
import { lookThread } from '../../intake/pertolongan/look-thread.ts'
import {
  type Content,
  dangersOf,
  findNewest,
  needsOf,
  READERS,
  type Filing,
} from '../../intake/pertolongan/pertolongan.ts'
import { JENIS_PENGADUAN } from '../../oversight/pengaduan/details.ts'
import { hasPengawas } from '../../oversight/pengaduan/pengawas.ts'
import { submitPengaduan } from '../../oversight/pengaduan/submit-pengaduan.ts'
import { type Act, type ActDeps, requireTugas, runAct } from '../../platform/audit/act.ts'
import { say } from '../../platform/lib/language.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { KOLOM_PERUBAHAN } from '../../records/perubahan/kolom.ts'
import { requestPerubahan } from '../../records/perubahan/submit-perubahan.ts'
import { declareUsulan, writeForm } from '../../intake/usulan/public.ts'
import { senderOf } from '../../intake/pertolongan/sender-actor.ts'

// An officer turns a message into a case. It is filed as the sender's own, unchecked like any other by SMS, and only the
// sender gets its PIN.

const Common = Type.Object({
  pertolongan_id: Uuid,
  kode_desa: KodeDesa,
  tanggal_lahir: Type.Optional(Tanggal),
})
const WHO = {
  nama_lengkap: Type.String({ minLength: 2, maxLength: 200, pattern: '[A-Za-z]' }),
  tanggal_lahir: Type.Optional(Tanggal),
}
const { tersegel } = PROTECTION_FIELDS
const Pengusul = Type.Enum([...PENGUSUL])
// a filing that waited during the upgrade has no `pengusul`
const Usulan = Type.Object({ ...WHO, pengusul: Type.Optional(Pengusul), kata_warga: Kata, tersegel })
const Pengaduan = Type.Object({ jenis_pengaduan: Type.Enum([...JENIS_PENGADUAN]), kata_warga: Kata })
const Perubahan = Type.Object({
  ...WHO,
  kolom: Type.Enum([...KOLOM_PERUBAHAN]),
  benar: Type.Optional(Type.String({ maxLength: 200 })),
  kata_warga: Kata,
  tersegel,
})

export const FILING_ACTS: readonly OfficeAct[] = [
  defineFiling('fileUsulan', { ...Usulan.properties, pengusul: Pengusul }),
  defineFiling('filePengaduan', Pengaduan.properties),
  defineFiling('filePerubahan', Perubahan.properties),
]

function defineFiling(tindakan: string, fields: TProperties): OfficeAct {
  return defineOfficeAct('pertolongan', tindakan, {
    correction: { final: 'balasan' },
    oleh: READERS.dinas,
    isFromRow: true,
    about: lookThread,
    fields: { pertolongan_id: Uuid, kode_desa: KodeDesa, ...fields },
    async run(act, { peristiwa_id, ...input }) {
      const { pertolongan_id, kode_desa, tanggal_lahir = '' } = Value.Parse(Common, { ...input })
      requireTugas(act, kode_desa)
      const { rows } = await sql`select from wilayah where kode = ${kode_desa}`.execute(act.tx)
      if (rows.length === 0)
        throw new Problem('masukan.tidak_sah', {}, undefined, { kode_desa: 'galat.pattern' })
      if (tanggal_lahir > todayOf(act))
        throw new Problem('masukan.tidak_sah', {}, undefined, { tanggal_lahir: 'galat.tanggal_depan' })
      if (tindakan === 'filePengaduan' && !(await hasPengawas(act, kode_desa)))
        throw new Problem('pengaduan.tanpa_pengawas')
      // the officer knows the form's id, and must not be able to send it again as a citizen's
      const perkara_id = uuidFrom(act.keystore.blindIndex('pin', `berkas/${peristiwa_id}`).toString('hex'))
      await queueReply(act, pertolongan_id, {
        peristiwa_id,
        kata: say(tindakan),
        filing: { tindakan, perkara_id, kode_desa, input },
      })
    },
  })
}

type Ticket = Pick<Receipt, 'tiket' | 'pin'>

/** Files the case of a reply. Done again, it has the same receipt. */
export async function fileCase(deps: ActDeps, content: Content, filing: Filing): Promise<Ticket> {
  const ticket = await runAct(deps, senderOf(filing), (act) => submit(act, content, filing))
  if (!ticket) throw new Error('a case without a receipt')
  return ticket
}

async function submit(act: Act, content: Content, filing: Filing): Promise<Ticket | null | undefined> {
  const { perkara_id, kode_desa } = filing
  const sent = { perkara_id, kanal: 'sms' } as const
  if (filing.tindakan === 'filePengaduan') {
    const { jenis_pengaduan, kata_warga: isi } = Value.Parse(Pengaduan, { ...filing.input })
    const peristiwa_id = uuidFrom(perkara_id, 'submitPengaduan')
    const [made] = await submitPengaduan.take(act, [
      { ...sent, peristiwa_id, ke: 'diterima', kode_desa, jenis_pengaduan, isi },
    ])
    return made?.hasil
  }
  const {
    nama_lengkap,
    tanggal_lahir = null,
    pengusul = 'diri',
    kata_warga,
    tersegel: cover = 'tidak',
  } = Value.Parse(Usulan, { ...filing.input })
  const isHiding = dangersOf(content).includes('violence') && cover === 'tidak'
  const wish = { ...sent, tersegel: isHiding ? 'ya' : cover } as const
  const person = {
    kode_desa,
    nama_lengkap,
    tanggal_lahir,
    presisi_tanggal: tanggal_lahir === null ? 'perkiraan' : 'hari',
    telepon: findNewest(content, 'telepon') ?? null,
    alamat: null,
    nik: null,
    nama_ibu_kandung: null,
  } as const
  if (filing.tindakan === 'fileUsulan') {
    const bahasa = findNewest(content, 'bahasa') ?? 'id'
    return declareUsulan(act, {
      ...wish,
      ...person,
      ...(pengusul !== 'diri' && { pengusul }),
      // his number is not stored as hers, so the verifier finds it in the statement
      ...(pengusul === 'lain' && {
        isi: writeForm({ ...person, jenis_kelamin: null }, {}, { untuk: { untuk: pengusul } }),
      }),
      jalur: 'langsung',
      kriteria: null,
      needs: needsOf(content),
      pesan: kata_warga,
      bahasa,
    })
  }
  const { kolom, benar = '' } = Value.Parse(Perubahan, { ...filing.input })
  const fakta = { ...NOT_ASKED, jenis_kelamin: null, ...person }
  // nobody has checked who writes, so the ticket shows no more than a neighbour's
  const [made] = await requestPerubahan(act, [
    { ...wish, pengusul: 'lain', fakta, kolom, benar, salah: '', bukti: kata_warga },
  ])
  return made
}
