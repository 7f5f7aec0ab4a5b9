import assert from 'node:assert/strict'
import { test } from 'node:test'
import { findNeedsInWords } from './sender-needs.ts'

const SAID = {
  tulisan: `saya tuli | sy tunarungu mau tanya bansos | Permisi, saya tuli, tidak bisa telepon | I am deaf | abdi torek |
    kulo budeg pak | maaf sy gk bisa dengar | pendengaran terganggu, kurang dengar | jangan ditelpon, sms saja |
    wa aja jgn telp | saya tidak bisa angkat telepon | ibu saya sakit, saya tuli | I can't hear, text only | saya tuna wicara |
    saya tidak dapat mendengar | telinga saya bermasalah | kupingku wis ora pati krungu`,
  isyarat: 'perlu juru bahasa isyarat | bisa pakai bisindo? | I use sign language | ada JBI?',
  'isyarat,tulisan': 'saya tuli pakai bahasa isyarat',
  dibacakan: 'saya tunanetra, suratnya tolong dibacakan',
  huruf_besar: 'minta surat huruf besar',
  di_rumah: 'saya tidak bisa keluar rumah | sy lumpuh ga bisa keluar rmh',
  '': `anak saya tuli | ibu saya sudah tua dan tuli | my son is deaf | saya tidak tuli | tidak dengar kabar dari desa |
    tolong telepon saya | saya tunanetra | tidak bisa telepon ke kantor | tulis nama dengan huruf besar? | Sukamaju Jonggol |
    suami saya tidak bisa keluar rumah | cek bansos | Tulis | anak saya susah bicara | susah bicara sama pak RT |
    ibu saya perlu alat bantu dengar | tidak bisa ngomong bahasa indonesia | jangan telepon atau lewat sms |
    saya belum dapat telepon dari petugas`,
}

test('a need is read from what a sender says about herself, and nothing is guessed from a disability', () => {
  const wrong = Object.entries(SAID).flatMap(([needs, texts]) =>
    texts.split(/\s*\|\s*/).filter((text) => findNeedsInWords(text).join() !== needs),
  )
  assert.deepEqual(wrong, [])
})
