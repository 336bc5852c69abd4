<template>
  <div class="group rounded-lg px-3 py-1.5 -outline-offset-1 outline-(--focus) focus-within:outline-2">
    <slot />
  </div>
</template>
