import EngineAPI
import Topologies

/// Keeps a copy of several disk images in two files, and writes only the blocks that have changed.
///
///     blocks     slots of 64 KiB
///     manifest   version, summary, state, the slot and checksum of each file's blocks, checksum
///
/// Invariants:
/// 1. Renaming the manifest commits all images at once. Until then, no slot that the last manifest
///    lists is written.
/// 2. Nothing is synced. The copy survives its process, and damage from a power failure is found.
package final class ImageStore {
  private struct Slot {
    var number: Int
    var checksum: UInt32
    /// Retaining the block keeps its address unique, and its bytes unchanged.
    var block: [UInt8]
  }

  package static let sizeBytesMax = 1 << 30
  package static let manifestName = "manifest"
  package static let blocksName = "blocks"
  private static let draftName = "manifest.new"
  /// It exists from a failed write to the next successful one.
  private static let outdatedName = "outdated"
  package static let fileNames = [manifestName, draftName, outdatedName, blocksName]
  private static let version: UInt8 = 1
  private static let slotSizeBytes = BlockedBytes.blockSizeBytes
  private static let summarySizeBytesMax = 4096

  private let disk: any Disk
  private let sizeBytesMax: Int
  /// The committed slots, by the address of their block. Forks share blocks, and so slots.
  private var slots: [UInt: Slot] = [:]
  private var manifest: [UInt8] = []
  /// Whether the images have changed since the copy was written.
  package private(set) var isOutdated: Bool

  package init(_ disk: any Disk, sizeBytesMax: Int = ImageStore.sizeBytesMax) {
    (self.disk, self.sizeBytesMax) = (disk, sizeBytesMax)
    isOutdated = (try? disk.open(Self.outdatedName, create: false)) != nil
  }

  package var hasCopy: Bool { !manifest.isEmpty }

  /// Whether another program has removed a file of the copy.
  package var isDeleted: Bool {
    func isMissing(_ name: String) -> Bool {
      do throws(DiskError) { _ = try disk.open(name, create: false) } catch {
        return error.code == .missing
      }
      return false
    }
    return hasCopy && (isMissing(Self.manifestName) || isMissing(Self.blocksName))
  }

  // Writing.

  /// After an error, the earlier copy is intact.
  /// - Parameter summary: a few bytes that ``readSummary()`` finds without reading the rest.
  package func write(_ images: [DiskImage], summary: [UInt8], state: [UInt8]) throws(DiskError) {
    var (next, fresh) = ([UInt: Slot](minimumCapacity: slots.count), [Slot]())
    let taken = Set(slots.values.map(\.number))
    var free = (0...).lazy.filter { !taken.contains($0) }.makeIterator()
    var bytes = [Self.version]
    bytes.append(sized: summary)
    assert(bytes.count <= Self.summarySizeBytesMax, "the summary is short")
    bytes.append(sized: state)
    bytes.append(list: images) { bytes, image in
      bytes.append(list: image.files.sorted { $0.key < $1.key }) { bytes, file in
        bytes.append(text: file.key)
        bytes.append(list: file.value.blocks) { bytes, block in
          let address = Self.address(of: block)
          var slot = next[address] ?? slots[address]
          if slot == nil, let number = free.next() {
            slot = Slot(number: number, checksum: CRC32C.checksum(block), block: block)
            fresh += [slot].compactMap { $0 }
          }
          next[address] = slot
          for number in [slot?.number ?? 0, block.count] { bytes.append(number: number) }
          bytes.append(number: slot?.checksum ?? 0)
        }
      }
    }
    bytes += Self.checksum(of: bytes[...])
    guard bytes != manifest || !fresh.isEmpty || isOutdated else { return }
    let blocks = try disk.open(Self.blocksName, create: true)
    do throws(DiskError) { try commit(bytes, with: fresh, to: blocks) } catch {
      try? trim(blocks)
      noteOutdated()
      throw error
    }
    (slots, manifest) = (next, bytes)
    if isOutdated { try disk.remove(Self.outdatedName) }
    isOutdated = false
    try trim(blocks)
  }

  /// Lets a reader know that the copy lacks the last changes.
  package func noteOutdated() {
    if !isOutdated { isOutdated = (try? disk.open(Self.outdatedName, create: true)) != nil }
  }

  private func commit(_ manifest: [UInt8], with fresh: [Slot], to blocks: any DiskFile)
    throws(DiskError)
  {
    guard Self.end(of: fresh) + manifest.count <= sizeBytesMax else {
      throw DiskError(
        .tooLarge, .write, file: disk.path(of: Self.blocksName),
        reason: "a copy holds at most \(sizeBytesMax >> 20) MiB")
    }
    for slot in fresh { try blocks.write(slot.block, at: slot.number * Self.slotSizeBytes) }
    let draft = try disk.open(Self.draftName, create: true)
    if try draft.sizeBytes > 0 { try draft.truncate(toSizeBytes: 0) }
    try draft.write(manifest, at: 0)
    try disk.rename(Self.draftName, to: Self.manifestName)
  }

  /// Gives back the free slots at the end.
  private func trim(_ blocks: any DiskFile) throws(DiskError) {
    let end = Self.end(of: slots.values)
    if try blocks.sizeBytes > end { try blocks.truncate(toSizeBytes: end) }
  }

  private static func end(of slots: some Sequence<Slot>) -> Int {
    slots.lazy.map { $0.number * slotSizeBytes + $0.block.count }.max() ?? 0
  }

  private static func address(of block: [UInt8]) -> UInt {
    block.withUnsafeBytes { UInt(bitPattern: $0.baseAddress) }
  }

  private static func checksum(of bytes: ArraySlice<UInt8>) -> [UInt8] {
    withUnsafeBytes(of: bytes.withUnsafeBytes { CRC32C.checksum($0) }.littleEndian, Array.init)
  }

  // Reading.

  /// - Returns: nil if it is not readable.
  package func readSummary() -> [UInt8]? {
    let head = try? disk.open(Self.manifestName, create: false)
      .read(at: 0, count: Self.summarySizeBytesMax)
    guard let head, head.first == Self.version else { return nil }
    return try? head.dropFirst().reading { (reader) throws(RecordError) in try reader.array() }
  }

  /// Reads and checks the whole copy. The next write continues from it.
  package func read() throws(EngineError) -> (images: [DiskImage], state: [UInt8]) {
    let bytes = try opening { () throws(DiskError) in try disk.bytes(of: Self.manifestName) } ?? []
    let body = bytes.dropLast(4)
    guard !body.isEmpty, bytes.suffix(4).elementsEqual(Self.checksum(of: body)) else {
      throw disk.unreadable(Self.manifestName)
    }
    guard body.first == Self.version else {
      throw EngineError(
        "unsupported", .unsupported,
        "'\(disk.path(of: Self.manifestName))' was written by a newer release")
    }
    guard let (state, listed) = try? body.dropFirst().reading(Self.parse) else {
      throw disk.unreadable(Self.manifestName)
    }
    let blocks = try opening { () throws(DiskError) in
      try disk.open(Self.blocksName, create: false)
    }
    var found: [Int: Slot] = [:]
    func block(_ entry: Entry) throws(EngineError) -> [UInt8] {
      if let slot = found[entry.number] { return slot.block }
      let block = try opening { () throws(DiskError) in
        try blocks.read(at: entry.number * Self.slotSizeBytes, count: entry.sizeBytes)
      }
      guard block.count == entry.sizeBytes, CRC32C.checksum(block) == entry.checksum else {
        throw disk.unreadable(Self.blocksName)
      }
      found[entry.number] = Slot(number: entry.number, checksum: entry.checksum, block: block)
      return block
    }
    var images = listed.map { _ in DiskImage() }
    for (index, files) in listed.enumerated() {
      for (name, entries) in files {
        guard let content = BlockedBytes(blocks: try entries.map(block)) else {
          throw disk.unreadable(Self.manifestName)
        }
        images[index].files[name] = content
      }
    }
    slots = Dictionary(found.values.map { (Self.address(of: $0.block), $0) }) { first, _ in first }
    manifest = bytes
    return (images, state)
  }

  private typealias Entry = (number: Int, sizeBytes: Int, checksum: UInt32)

  private static func parse(_ reader: inout RecordReader) throws(RecordError)
    -> (state: [UInt8], images: [[(name: String, entries: [Entry])]])
  {
    _ = try reader.sized()
    let state = try reader.array()
    let images = try reader.list { (reader) throws(RecordError) in
      try reader.list { (reader) throws(RecordError) in
        let name = try reader.text()
        let entries = try reader.list { (reader) throws(RecordError) -> Entry in
          let (number, size): (Int, Int) = (try reader.number(), try reader.number())
          guard (0..<Int(Int32.max)).contains(number), (0...slotSizeBytes).contains(size) else {
            throw reader.makeError("a block is out of range")
          }
          return (number, size, try reader.number())
        }
        return (name: name, entries: entries)
      }
    }
    return (state, images)
  }
}
