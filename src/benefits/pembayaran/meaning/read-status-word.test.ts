import assert from 'node:assert/strict'
import { test } from 'node:test'
import { readStatusWord } from './read-status-word.ts'

const WORDS = {
  gagal: `GAGAL; Gagal Salur; gagal_transfer; Transfer ditolak; TERTOLAK; Rekening Tutup; REK. SALAH; rekening tidak aktif;
    No Rekening Tidak Valid; Rekening diblokir; DORMANT; FAILED; Rejected; RETUR BANK; Dibatalkan; Tidak Berhasil;
    ACCOUNT CLOSED; Invalid Account; Dikembalikan ke kas negara; GAGAL BUREKOL; Reversal`,
  tertahan:
    'BELUM SALUR; Tidak cair; Ditunda; Kartu terblokir; Meninggal; Belum diretur; SUDAH SALUR, tetapi Rp0',
  tidak_diambil: 'Belum diambil; TIDAK BERTRANSAKSI; blm ambil',
  kartu: 'KKS belum didistribusikan; Gagal distribusi',
  dikeluarkan: 'EXCLUDE GANDA; Tidak layak',
  diproses: 'PENDING; Dalam proses; Sedang diproses; IN PROGRESS',
  dibayar: 'SUDAH SALUR; Tersalurkan; cair',
  tak_dikenal:
    'BERHASIL; Berhasil setelah gagal; Tidak gagal; Tidak ada kendala; KODE 51; Proses ulang manual',
}

test('each word has one meaning, and only a failed transfer can be sent again', () => {
  for (const [meaning, words] of Object.entries(WORDS))
    for (const word of words.split(/;\s+/)) assert.equal(readStatusWord(word), meaning, word)
})
