extension BitString {
  subscript(index: Int) -> Bool { bytes[index / 8] >> UInt8(7 - index % 8) & 1 == 1 }

  mutating func append(_ bit: Bool) {
    if count % 8 == 0 { bytes.append(0) }
    if bit { bytes[count / 8] |= 0x80 >> UInt8(count % 8) }
    count += 1
  }

  var text: [UInt8] { (0..<count).map { self[$0] ? 49 : 48 } }
}
