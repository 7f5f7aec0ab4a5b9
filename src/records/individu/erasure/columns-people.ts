import { sql } from 'kysely'
import { NASIONAL } from '../../../platform/audit/entry.ts'
import { type Declarations, inRegencies, isAmong, noHash, ofPerson, type Reach } from './declare.ts'
import { ERASED } from '../../../core/table/erase/erased.ts'
import { leaveAll } from './leave-all.ts'
import { eraseFieldWork } from './erase-field-work.ts'
import { eraseKeptLists } from './erase-kept-lists.ts'
import { PAYMENT_KEY } from '../../../core/kepesertaan/payment-texts.ts'
import { eraseMentions } from './mentions.ts'

/** The register: people, families, and what they receive. */
export const PEOPLE: Declarations = {
  individu: {
    keyed: { records: 'fakta_enc' },
    rewritten: {
      rows: ofPerson,
      to: {
        protection_level: 'tersegel',
        nama_lengkap: null,
        nama_norm: null,
        kunci_cari: null,
        tanggal_lahir: null,
        jenis_kelamin: null,
        lahir_nama_bi: null,
        nama_ibu_kandung_bi: null,
        nomor_sementara: null,
        rentan_enc: null,
        bahasa: null,
      },
    },
    custom: { columns: 'nik_bi', erase: leaveAll },
    stays: 'sumber status_padan terdaftar_sejak',
  },
  individu_versi: { keyed: { records: 'fakta_enc' }, stays: 'sumber' },
  // deleted before the commit, as at a sealing (write-marks.ts)
  ringkas_orang: { custom: { columns: 'nama_norm jenis_kelamin rentan_enc program' } },
  ringkas_keluarga: { custom: { columns: 'nama_norm program' } },
  akomodasi: { keyed: { records: 'isi_enc' } },
  // released by `leaveAll`: no claim of an erased person is left
  nik_indeks: { nobody: 'nik_bi' },
  keluarga: {
    keyed: { families: 'no_kk_enc' },
    rewritten: {
      rows: (traces) => sql`${isAmong('keluarga_id', traces.emptied)} and ${inRegencies(traces)}`,
      to: { no_kk_bi: null, no_kk_enc: null },
    },
    stays: 'sumber',
  },
  hunian: { stays: 'sumber aset' },
  foto_hunian: { keyed: { records: 'isi_enc kecil_enc' }, stays: 'sidik_bi' },
  desil: { nobody: 'sumber versi' },
  kematian_keterangan: { keyed: { records: 'bukti_enc' } },
  peristiwa_penting: {
    keyed: { records: 'isi_enc' },
    mentions: {
      column: 'isi_enc',
      id: 'peristiwa_penting_id',
      key: 'individu_id',
      rows: ({ relatives, regencies }) => ofPerson({ records: relatives, regencies }),
    },
  },
  pindah: {
    keyed: { records: 'lembar_enc' },
    rewritten: {
      rows: ({ ownMoves }) => isAmong('pindah_id', ownMoves),
      // each side keeps only its own regency, and a move that still waited ends
      to: {
        kode_kabkota_asal: sql`case when sisi = 'asal' then kode_kabkota else ${NASIONAL} end`,
        kode_kabkota_tujuan: sql`case when sisi = 'asal' then ${NASIONAL} else kode_kabkota end`,
        daerah_enc: null,
        kode_desa: sql`left(kode_desa, 4)`,
        selesai_pada: sql`coalesce(selesai_pada, waktu)`,
      },
    },
  },
  pindah_program: { stays: 'sejak terakhir dipakai nilai_enc ditahan ditahan_sejak' },
  kelompok: { mentions: { column: 'kontak_enc', id: 'kelompok_id', key: 'kelompok_id' }, nobody: 'nama' },
  anomali_individu: { stays: 'kode' },

  kabar: {
    // nobody could tell to whom a waiting letter goes
    rewritten: { rows: (traces) => sql`${ofPerson(traces)} and status = 'antre'`, to: { status: 'batal' } },
    stays: 'kode alasan berubah',
  },
  sms_tujuan: {
    keyed: { records: 'nomor_enc' },
    rewritten: {
      rows: ofPerson,
      to: {
        pengirim_bi: noHash('individu_id'),
        whatsapp_bi: null,
        berhenti: sql`coalesce(berhenti, created_at)`,
      },
    },
  },
  sms_kirim: { stays: 'pesan_id' },

  pemadanan: { stays: 'kolom_beda sumber' },
  pasangan: { stays: 'taraf benih' },
  tugas_lintas: { stays: 'kolom_sama' },
  telaah: {
    keyed: { records: 'catatan_enc' },
    // the key is that of the pair's first person
    rewritten: {
      rows: ({ records }) => sql`(pasangan_id, kode_kabkota) in (
        select pasangan_id, kode_kabkota from pasangan where ${isAmong('individu_id_lain', records)})`,
      to: { catatan_enc: null },
    },
  },

  kepesertaan: { stays: 'sumber' },
  catatan_bantuan: { nobody: 'peran_pencatat' },
  ubahan: { nobody: 'peran_pencatat sumber_desil tinjauan' },
  // by id and without names; the nightly comparison replaces it
  ubahan_catatan: { stays: 'isi_enc' },
  ubahan_tahan: { stays: 'nilai_enc' },
  catatan_putusan: { nobody: 'peran_pemutus' },
  kelayakan_pindah: { stays: 'alasan' },
  kelayakan_utang: { stays: 'dari sampai' },
  pembayaran: {
    keyed: { records: 'pengambil_enc' },
    stays: 'bulan_diakui bulan_disangkal arti',
    rewritten: {
      rows: (
        traces,
      ) => sql`(kata_pengirim is not null or kata_pengirim_enc is not null) and ${inRegencies(traces)}
        and (${isAmong('individu_id', traces.records)} or ${isAmong('keluarga_id', traces.families)})`,
      to: {
        kata_pengirim: sql`case when kata_pengirim is not null then ${ERASED}::text end`,
        kata_pengirim_enc: null,
        kata_id: null,
      },
    },
  },
  pembayaran_batal: reachReason('pembayaran_batal', 'batal_id'),
  pembayaran_berkas: { nobody: 'program' },
  pembayaran_putusan: reachReason('pembayaran_putusan', 'putusan_id'),
  rekonsiliasi: { stays: 'isi' },
  jadwal_bayar: { nobody: 'tempat' },
  anggaran: { nobody: 'nama barang sumber_dana' },
  anggaran_sk: {
    rewritten: {
      rows: (traces) => sql`keperluan is not null and ${inRegencies(traces)} and sk_id = any (array(
        select sk_id from anggaran_nama where ${inRegencies(traces)} and ${isAmong('individu_id', traces.records)}))`,
      to: { nomor: ERASED },
    },
  },
  anggaran_nama: { keyed: { records: 'rekening_enc kriteria_enc' } },
  penetapan_butir: { stays: 'sejak alasan keraguan' },
  hak: { stays: 'sebab nilai_enc' },
  indikator_daftar: { custom: { columns: 'individu_ids keluarga_ids', erase: eraseKeptLists } },
  ramalan: { stays: 'nilai_enc' },
  penetapan_nilai: { stays: 'nilai_enc' },
  susulan: { stays: 'nilai_enc' },
  hak_putusan: { stays: 'nilai_enc pokok_enc semula_enc bulan' },
  hak_ralat: { stays: 'nilai_enc' },
  perintah_serah: { stays: 'hitungan_enc' },
  perintah: { stays: 'nilai_enc' },
  // by id and without names; an auditor computes the month again from it
  penetapan_fakta: { stays: 'isi_enc' },
  fakta_orang: { stays: 'keluar hilang tolak terdaftar_sejak jenjang_sekolah' },
  fakta_keluarga: {
    stays: 'sejak kepemilikan lantai dinding atap air penerangan bahan_bakar jamban kloset pembuangan aset',
  },
  fakta_program: { stays: 'dari alasan keraguan' },
  fakta_butir: { stays: 'sejak alasan kelas_posisi keraguan' },

  survei_cacah: { keyed: { surveyed: 'isi_enc' } },
  survei_jawaban: { keyed: { surveyed: 'isi_enc ciri_enc' }, stays: 'wilayah_lain' },
  tawaran: { keyed: { surveyed: 'isi_enc' } },
  kiriman: {
    keyed: { fieldWork: 'isi_enc balasan_enc' },
    custom: { columns: 'isi_enc balasan_enc', erase: eraseFieldWork },
    stays: 'sidik foto bagian tanda',
  },
  kiriman_foto: { keyed: { fieldWork: 'isi_enc kecil_enc' }, stays: 'keterangan sidik' },
  tindak_lanjut: { keyed: { fieldWork: 'isi_enc kata_enc' } },
  temuan: { keyed: { fieldWork: 'isi_enc' } },
}

/** An officer's reason about payments: plain in a row of an earlier version, and otherwise encrypted. */
function reachReason(table: string, id: string): Reach {
  const column = 'keterangan_enc'
  return {
    mentions: { column: 'keterangan', id },
    custom: {
      columns: column,
      erase: (act, traces) => eraseMentions(act, traces, table, { column, id, key: PAYMENT_KEY }),
    },
  }
}
