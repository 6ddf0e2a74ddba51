import Core
import Storage

/// Segments on the disk, so that opening need not index all documents anew.
///
/// The log and its snapshot have the documents, and only they count. This file says how documents
/// are found, in chunks of three kinds: 1, the index by its uuid; 2, heads of its segments; 3,
/// their fields. Whatever it says of a document that is not there any more in that version is left
/// out, and what it does not know is indexed from its source. So a file that is old, damaged or
/// missing costs time and nothing else.
enum SegmentFile {
  static let format = CheckpointFormat(name: "segments", magic: "LOUPESS1")

  /// Segments of an index, and the documents that they need.
  struct Entry {
    var head: SegmentHead
    var fields: [String: FieldIndex] = [:]
  }

  static func write(_ indices: [SearchIndex], on disk: any Disk) throws(StorageError) {
    let number = (try format.newest(on: disk) ?? 0) + 1
    do throws(StorageError) {
      var writer = try CheckpointRecordWriter(format, lsn: number, on: disk)
      for index in indices {
        try writer.add(1) { $0.append(text: index.uuid) }
        for segment in index.readers.lazy.map(\.segment) {
          try writer.add(2) { segment.append(to: &$0) }
          for (_, field) in segment.fields.sorted(by: { $0.key < $1.key }) {
            try writer.add(3) { field.append(to: &$0) }
          }
        }
      }
      _ = try writer.finish()
      try format.publish(lsn: number, on: disk)
    } catch {
      format.discard(on: disk)
      throw error
    }
    try format.remove(before: number, on: disk)
  }

  /// The segments of some indices, by uuid; none of an index that the file does not tell all of.
  /// - Returns: with the UUIDs of all indices that the file names, whether they are there or not.
  static func read(for indices: [SearchIndex], on disk: any Disk) -> (
    entries: [String: [Entry]], uuids: Set<String>
  ) {
    var entries: [String: [Entry]] = [:]
    var uuids: Set<String> = []
    do throws(StorageError) {
      guard let number = try format.newest(on: disk) else { return ([:], []) }
      var file = try CheckpointReader(format, lsn: number, on: disk)
      var index: SearchIndex?
      while let body = try file.next() {
        var fault: RecordFault?
        body.withUnsafeBytes { bytes in
          var reader = RecordReader(bytes)
          do throws(RecordFault) {
            try read(&reader, &index, indices, &entries, &uuids)
          } catch { fault = error }
        }
        // One index that can't be read by its mapping does not keep the others from being so.
        guard fault == nil else {
          if let index { entries[index.uuid] = nil }
          index = nil
          continue
        }
      }
      return (entries, uuids)
    } catch { return ([:], uuids) }
  }

  private static func read(
    _ reader: inout RecordReader, _ index: inout SearchIndex?, _ indices: [SearchIndex],
    _ entries: inout [String: [Entry]], _ uuids: inout Set<String>
  ) throws(RecordFault) {
    let kind = try reader.byte()
    while !reader.isAtEnd {
      switch kind {
      case 1:
        let uuid = try reader.text()
        uuids.insert(uuid)
        index = indices.first { $0.uuid == uuid }
      case 2:
        let head = try SegmentHead(&reader)
        if let index { entries[index.uuid, default: []].append(Entry(head: head)) }
      case 3:
        // Fields of an index that is gone have no mapping to be read by.
        guard let index else { return }
        let place = (entries[index.uuid]?.count ?? 0) - 1
        guard place >= 0, let head = entries[index.uuid]?[place].head else {
          throw reader.fault("a field without a segment")
        }
        let field = try FieldIndex(&reader, documentCount: head.count, index.mapping)
        entries[index.uuid]?[place].fields[field.field.name] = field
      default: throw reader.fault("no kind of chunk")
      }
    }
  }
}
