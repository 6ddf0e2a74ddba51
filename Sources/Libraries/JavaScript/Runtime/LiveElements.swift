/// The elements of an array or a typed array, read without a copy.
///
/// The count is fixed at the start. A callback may change the array meanwhile, and an element that
/// it has removed reads as a hole.
struct LiveElements: RandomAccessCollection {
  private let object: ScriptObject
  private let typedArray: BufferView?
  let endIndex: Int

  init(_ object: ScriptObject) {
    (self.object, typedArray) = (object, object.content.typedArray)
    endIndex = typedArray?.count ?? object.elements.count
  }

  var startIndex: Int { 0 }

  subscript(index: Int) -> ScriptValue {
    index < object.elements.count ? object.elements[index] : typedArray?.element(index) ?? .absent
  }
}
