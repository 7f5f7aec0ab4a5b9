import assert from 'node:assert/strict'
import { test } from 'node:test'
import { readStatusWord } from './read-status-word.ts'

const WORDS = {
  gagal: `GAGAL; Gagal Salur; gagal_transfer; Transfer ditolak; TERTOLAK; Rekening Tutup; REK. SALAH; rekening tidak aktif;
    No Rekening Tidak Valid; Rekening diblokir; DORMANT; FAILED; Rejected; Dibatalkan; Tidak Berhasil; ACCOUNT CLOSED;
    Invalid Account; GAGAL - nama tidak sesuai; Gagal (rekening tutup); Gagal karena beda nama; Transaksi gagal`,
  dikembalikan: 'RETUR BANK; Dikembalikan ke kas negara; Reversal; Retur - KKS tidak terdistribusi',
  tertahan: `BELUM SALUR; Tidak cair; Ditunda; Kartu terblokir; Meninggal; Belum diretur; SUDAH SALUR, tetapi Rp0;
    GAGAL BUREKOL; Gagal tarik tunai; Gagal transaksi; PIN invalid; Saldo masuk rekening dormant; Retur diproses ulang;
    Batal retur; Pending reversal; Failed - timeout; KKS dikembalikan ke bank; Undangan retur; Sudah salur, rekening pasif;
    Berhasil, SMS gagal; Akan diretur jika tidak diambil`,
  tidak_diambil: 'Belum diambil; TIDAK BERTRANSAKSI; blm ambil',
  kartu: 'KKS belum didistribusikan; Gagal distribusi',
  dikeluarkan: 'EXCLUDE GANDA; Tidak layak; Tidak layak, dibatalkan',
  diproses: 'PENDING; Dalam proses; Sedang diproses; IN PROGRESS; PENDING CAB. 0412 MENUNGGU KONFIRMASI',
  dibayar: 'SUDAH SALUR; Tersalurkan; cair',
  disebut_dibayar: 'BERHASIL; Transfer sukses',
  tak_dikenal:
    'Berhasil setelah gagal; Gagal, sudah dibayar ulang; Tidak gagal; Tidak ada kendala; KODE 51; Proses ulang manual',
}

test('each word has one meaning, and only a failed transfer can be sent again', () => {
  for (const [meaning, words] of Object.entries(WORDS))
    for (const word of words.split(/;\s+/)) assert.equal(readStatusWord(word), meaning, word)
})
