import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { openJob, type SealedJob } from '../../../platform/keys/sealed-job.ts'
import {
  type Declarations,
  inRegencies,
  isAmong,
  type Mentions,
  noHash,
  ofPerson,
  type Reach,
} from './declare.ts'
import { ERASED } from '../../../core/table/erase/erased.ts'
import { prepareComplaintTexts } from './erase-in-complaints.ts'
import { erasePertolongan } from './erase-pertolongan.ts'
import { erasePlainAudit, eraseProposals } from './erase-proposals.ts'
import type { Traces } from './find-traces.ts'

/** A kind of case says whether its texts are under the person's key or its own. */
function underSubject(columns: string): Reach {
  return { keyed: { records: columns, cases: columns } }
}

/** The text of a case about somebody else. An open complaint keeps a bare name until it ends, or the accused could empty it by erasure. */
function inCase(table: string): Mentions {
  return {
    column: 'isi_enc',
    id: 'perkara_id',
    key: 'perkara_id',
    near: ({
      villages,
    }) => sql`exists (select from perkara p where p.perkara_id = ${sql.table(table)}.perkara_id
      and p.kode_kabkota = ${sql.table(table)}.kode_kabkota and p.kode_desa = any (${villages}::text[])
      and (p.jenis <> 'pengaduan' or p.tenggat is null))`,
  }
}

/** A family is proposed and visited together, so the texts in one member's case name the others. */
function ofRelatives(column: string, id: string): Mentions {
  const rows = (traces: Traces) =>
    sql`${isAmong('perkara_id', [...traces.relativesCases.keys(), ...traces.mentioning])} and ${inRegencies(traces)}`
  return { column, id, key: 'perkara_id', rows }
}

/** Jobs carry ids. One that carries more is sealed under the id of a person or case (`sealJob`), or by a NIK. */
async function deleteSealedJobs({ tx, keystore }: Act, { records, cases, marks }: Traces): Promise<void> {
  const { rows } = await sql<{ payload: SealedJob }>`
    select payload from graphile_worker._private_jobs where payload ->> 'tentang' = 'nik'`.execute(tx)
  const named = rows.flatMap(({ payload }) => {
    const { nik } = openJob(keystore, payload) as { nik: string }
    return marks.numbers && nik.search(marks.numbers) >= 0 ? payload.id : []
  })
  await sql`delete from graphile_worker._private_jobs
    where payload ->> 'id' = any (${[...records, ...cases, ...named]}::text[]) and locked_at is null`.execute(
    tx,
  )
}

/** Cases, their history, and what is on its way to become one. */
export const CASES: Declarations = {
  audit: {
    keyed: { records: 'isi_enc', cases: 'isi_enc', families: 'isi_enc', moves: 'isi_enc' },
    custom: { columns: 'isi', erase: erasePlainAudit },
    stays: 'komitmen',
  },
  usul_tindakan: {
    ...underSubject('isi_enc'),
    custom: { columns: 'isi rahasia_enc sebab_penolakan sebab_enc', erase: eraseProposals },
    nobody: 'noun tindakan',
  },
  pencatatan: {
    rewritten: { rows: ({ proposals }) => isAmong('pencatatan_id', proposals), to: { nomor: ERASED } },
    nobody: 'pihak berkas',
  },
  'graphile_worker._private_jobs': { custom: { columns: 'payload', erase: deleteSealedJobs } },
  sidik_tindakan: { stays: 'sidik_bi' },

  perkara: { stays: 'jenis jalur' },
  pelaku: { nobody: 'kelas kelas_awal' },
  paraf: { nobody: 'tindakan' },
  peristiwa: { ...underSubject('kata_enc'), stays: 'alasan', nobody: 'dasar' },
  catatan: { ...underSubject('isi_enc'), mentions: ofRelatives('isi_enc', 'catatan_id') },
  foto: { ...underSubject('isi_enc kecil_enc'), stays: 'sidik_bi' },
  verifikasi: {
    ...underSubject('bukti_enc titik_enc'),
    mentions: ofRelatives('bukti_enc', 'verifikasi_id'),
    stays: 'hasil kunjungan kriteria jawaban',
  },
  pertemuan: { keyed: { records: 'isi_enc' } },
  jawaban_luar: underSubject('kata_enc'),
  tiket: { stays: 'tiket pin_bi asal_pin_bi kunci' },
  tiket_gagal: { stays: 'tiket' },
  kode_masuk: {
    expires: { columns: 'pengirim_bi', job: 'masuk.hapus', days: 31, what: 'permintaan kode SMS' },
  },
  anomali: { stays: 'kode kolom sumber' },
  usulan: { keyed: { records: 'pesan_enc' }, mentions: ofRelatives('pesan_enc', 'perkara_id') },
  keberatan: { keyed: { records: 'isi_enc' }, mentions: ofRelatives('isi_enc', 'perkara_id') },
  izin_penyerahan: { keyed: { records: 'tempat_enc' } },
  perubahan: {
    keyed: { cases: 'isi_enc hasil_enc' },
    mentions: ofRelatives('isi_enc', 'perkara_id'),
    // a complaint about another regency's payment would tell where they had moved
    rewritten: {
      rows: (traces) =>
        sql`${isAmong('perkara_id', traces.cases)} and ${inRegencies(traces)} and kode_kabkota_asal is not null`,
      to: { kode_kabkota_asal: null, pemilik_id: null },
    },
    stays: 'kolom desil_semula program periode',
  },
  temuan_pindah: {
    custom: {
      columns: 'kode_kabkota_tujuan',
      async erase({ tx }, traces) {
        const isOwn = sql`${isAmong('perkara_id', traces.cases)} and ${inRegencies(traces)}`
        await sql`delete from temuan_pindah where ${isOwn}`.execute(tx)
      },
    },
  },
  pelayanan: {
    keyed: { cases: 'isi_enc' },
    mentions: {
      column: 'isi_enc',
      id: 'perkara_id',
      key: 'perkara_id',
      rows: ({ mentioning }) => isAmong('perkara_id', mentioning),
    },
  },
  kelayakan: { stays: 'komponen_bi alasan' },
  pengaduan: {
    keyed: { cases: 'isi_enc isi_akhir_enc' },
    mentions: inCase('pengaduan'),
    custom: { columns: 'isi_akhir_enc', erase: prepareComplaintTexts },
  },
  sanggahan: {
    keyed: { cases: 'isi_enc' },
    // an objection that the person made stays a case about somebody else
    mentions: { ...inCase('sanggahan'), also: { pembuat_bi: noHash('perkara_id') } },
    stays: 'alasan_sanggahan',
  },
  persetujuan: {
    keyed: { records: 'saksi_enc klien_enc' },
    stays: 'tiket',
    rewritten: {
      rows: ofPerson,
      to: {
        telepon_bi: null,
        alamat_bi: null,
        bukti_bi: null,
        klien_bi: null,
        klien_nik_bi: null,
        bantuan: null,
        // her record is sealed now, which then ends the consent
        tersegel: sql`false`,
        bukti_sidik: sql`case when bukti_sidik is not null then sha256('') end`,
      },
    },
  },
  panggilan_balik: { stays: 'sebab' },
  pengesahan_butir: { stays: 'daun' },

  musyawarah: {
    mentions: { column: 'beda_pendapat_enc', id: 'musyawarah_id', key: 'musyawarah_id' },
    nobody: 'nomor',
  },
  musyawarah_kelompok: { mentions: { column: 'keterangan', id: 'musyawarah_id kelompok' } },
  musyawarah_izin: { mentions: { column: 'keterangan', id: 'musyawarah_id' } },
  musyawarah_beda: { keyed: { records: 'isi_enc' } },

  isian: {
    expires: {
      columns: 'kode_bi isi_enc tanda_terima_enc',
      job: 'isian.buang',
      days: 180,
      what: 'formulir yang belum dikirim',
    },
  },
  pertolongan: { custom: { columns: 'pengirim_bi isi_enc', erase: erasePertolongan } },
  // `erasePertolongan` deletes it with its request
  pertolongan_rekaman: { custom: { columns: 'isi_enc' } },
  // a keyed hash of a telephone, tied to no person: without it, messages would go there again
  senyap: { nobody: 'pengirim_bi nomor_bi' },
  sms_dialog: {
    expires: { columns: 'pengirim_bi wrapped isi_enc', job: 'sms.bersih', days: 1, what: 'percakapan SMS' },
  },
  // a filter and ids: its names are read when it is downloaded, so an erased person is not in the file
  unduhan: {
    expires: {
      columns: 'isi_enc',
      job: 'unduhan.hapus',
      days: 1,
      what: 'daftar yang diambil sebagai berkas, tanpa nama',
    },
  },
  mitra_pesan: {
    expires: {
      columns: 'message_id transaction_id reference_ids alamat_balik isi_enc',
      job: 'mitra.hapus',
      days: 30,
      what: 'pesan dari mitra',
    },
  },
  mitra_langganan: {
    mentions: {
      column: 'saringan_enc',
      id: 'langganan_id mitra_id',
      key: ['mitra', 'langganan'],
      rows: () => sql`true`,
      near: () => sql`false`,
    },
    nobody: 'sebutan alamat_balik',
  },
  tanggapan: {
    mentions: { column: 'isi_enc', id: 'tanggapan_id', key: ['tanggapan', ''], rows: () => sql`true` },
  },
}
