/// Segments Thai text, which has no spaces between words, with a dictionary of common words.
///
///     ภาษาไทย ─► ภาษา · ไทย
///
/// The chosen segmentation has the fewest unmatched letters and, among ties, the fewest words. A
/// run of unmatched letters stays one token.
public enum ThaiWords {
  private static let words: Set<[UInt8]> = Set(
    """
    ภาษา ไทย ประเทศ คน เป็น มี ไม่ ใน ที่ และ ของ การ ความ จะ ได้ ให้ ว่า ไป มา กับ แต่
    หรือ นี้ นั้น เขา เธอ ฉัน ผม เรา คุณ พวก ทำ งาน บ้าน เมือง กิน ข้าว น้ำ ดี สวย ใหญ่
    เล็ก มาก น้อย วัน เดือน ปี เวลา โรงเรียน นักเรียน ครู หนังสือ อ่าน เขียน พูด ฟัง ดู
    รัก ชอบ อยาก ต้อง สามารถ ขาย ซื้อ เงิน บาท ราคา รถ รถยนต์ ถนน กรุงเทพ มหาวิทยาลัย
    โรงพยาบาล หมอ เด็ก ผู้ ผู้ชาย ผู้หญิง ชาย หญิง พ่อ แม่ ลูก พี่ น้อง เพื่อน อาหาร
    ร้าน ตลาด สินค้า บริษัท ธุรกิจ ข่าว โทรศัพท์ คอมพิวเตอร์ ระบบ ข้อมูล จาก ถึง แล้ว ก็
    อยู่ ยัง เมื่อ ถ้า เพราะ โดย ตาม ต่อ อีก ทุก บาง หลาย หนึ่ง สอง สาม สี่ ห้า หก เจ็ด
    แปด เก้า สิบ ร้อย พัน ใหม่ เก่า ขึ้น ลง เข้า ออก กลับ รู้ คิด เห็น บอก ถาม ตอบ ใช้
    เปิด ปิด เริ่ม จบ ช่วย เรียน สอน เล่น นอน เดิน วิ่ง ขับ บิน แมว หมา นก ปลา ช้าง
    ต้นไม้ ดอกไม้ ภูเขา ทะเล แม่น้ำ ฝน ร้อน หนาว แดง ขาว ดำ เขียว สี ชื่อ อะไร ใคร ไหน
    ทำไม อย่างไร เท่าไร ครับ ค่ะ ขอบคุณ สวัสดี วันนี้ พรุ่งนี้ โลก
    """.split(whereSeparator: \.isWhitespace).map { Array($0.utf8) })

  private static let lengthMax = words.map(\.count).max() ?? 0

  /// Calls `body` with the range of each word.
  /// - Parameter text: a run of Thai letters in UTF-8.
  public static func forEach(in text: [UInt8], _ body: (Range<Int>) -> Void) {
    // The best segmentation up to each offset: unmatched letters, word count and last word's start.
    var paths: [(missing: Int, count: Int, start: Int, isWord: Bool)?] =
      [(0, 0, 0, true)] + [_?](repeating: nil, count: text.count)
    for offset in text.indices where text[offset] & 0xC0 != 0x80 {
      guard let path = paths[offset] else { continue }
      func offer(_ end: Int, missing: Int, isWord: Bool) {
        let candidate = (path.missing + missing, path.count + (isWord ? 1 : 0), offset, isWord)
        if let known = paths[end], (known.missing, known.count) <= (candidate.0, candidate.1) {
          return
        }
        paths[end] = candidate
      }
      var next = offset + 1
      while next < text.count, text[next] & 0xC0 == 0x80 { next += 1 }
      offer(next, missing: 1, isWord: false)
      for end in next...max(next, min(text.count, offset + lengthMax))
      where words.contains(Array(text[offset..<end])) {
        offer(end, missing: 0, isWord: true)
      }
    }
    var ranges: [Range<Int>] = []
    var (end, isLastWord) = (text.count, true)
    while end > 0, let path = paths[end] {
      // Merge adjacent unmatched letters into one token.
      if !path.isWord, let last = ranges.last, last.lowerBound == end, !isLastWord {
        ranges[ranges.count - 1] = path.start..<last.upperBound
      } else {
        ranges.append(path.start..<end)
      }
      isLastWord = path.isWord
      end = path.start
    }
    for range in ranges.reversed() { body(range) }
  }
}
