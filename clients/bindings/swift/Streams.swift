// The streams as Swift expects them: `for await state in timeline`.

extension Statuses: AsyncSequence, AsyncIteratorProtocol {
    public typealias Element = Status
    public func makeAsyncIterator() -> Statuses { self }
}

extension ChatList: AsyncSequence, AsyncIteratorProtocol {
    public typealias Element = ChatListState
    public func makeAsyncIterator() -> ChatList { self }
}

extension Timeline: AsyncSequence, AsyncIteratorProtocol {
    public typealias Element = TimelineState
    public func makeAsyncIterator() -> Timeline { self }
}
