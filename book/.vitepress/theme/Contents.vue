<!-- The sidebar. Unlike the default theme's, it renders only open groups, which keeps every page small and fast to build. -->
<script setup>
import {computed, nextTick, onMounted, reactive, ref, watch} from 'vue';
import {useData, withBase} from 'vitepress';

const props = defineProps({items: Array, nested: Boolean});

const {page} = useData();
const list = ref();
const current = computed(() => `/${page.value.relativePath}`.replace(/\/index\.md$/, '/').replace(/\.md$/, '.html'));
const containsCurrent = item => (item.items ? item.items.some(containsCurrent) : item.link === current.value);

/** The groups that the reader opened or closed on this page. Any other group is open if it contains the page. */
const toggled = reactive(new Map());
const isOpen = item => toggled.get(item.text) ?? containsCurrent(item);

async function revealCurrent() {
  await nextTick();
  const link = props.nested ? null : list.value?.querySelector('[aria-current]');
  const sidebar = link?.closest('.VPSidebar');
  if (sidebar) {
    const {top, bottom} = link.getBoundingClientRect();
    if (top < 80 || bottom > innerHeight) {
      sidebar.scrollTop += top - innerHeight / 2;
    }
  }
}

onMounted(revealCurrent);
watch(current, () => {
  toggled.clear();
  revealCurrent();
});
</script>

<template>
  <ul ref="list" class="contents" :class="{nested}">
    <li v-for="item in items" :key="item.link ?? item.text">
      <template v-if="item.items">
        <button type="button" :aria-expanded="isOpen(item)" @click="toggled.set(item.text, !isOpen(item))">
          <span>{{ item.text }} <small v-if="item.optional" class="optional">optional</small></span>
          <span class="vpi-chevron-right" aria-hidden="true"></span>
        </button>
        <Contents v-if="isOpen(item)" :items="item.items" nested/>
      </template>
      <a v-else :href="withBase(item.link)" :aria-current="item.link === current ? 'page' : null">
        {{ item.text }} <small v-if="item.optional" class="optional">optional</small>
      </a>
    </li>
  </ul>
</template>

<style scoped>
.contents {
  padding-top: 10px;
  font-size: 14px;
  line-height: 20px;
}

.nested {
  padding: 0 0 8px;
}

.nested .nested {
  padding: 0 0 0 12px;
}

button {
  display: flex;
  justify-content: space-between;
  gap: 8px;
  width: 100%;
  padding: 7px 0;
  font: inherit;
  font-weight: 600;
  text-align: left;
}

.vpi-chevron-right {
  flex: none;
  margin-top: 3px;
}

[aria-expanded='true'] .vpi-chevron-right {
  transform: rotate(90deg);
}

a,
.nested button {
  border-left: 2px solid var(--vp-c-divider);
  padding: 5px 0 5px 10px;
  color: var(--vp-c-text-2);
}

a {
  display: block;
}

a:hover,
button:hover,
a[aria-current] {
  color: var(--vp-c-brand-1);
}

a[aria-current] {
  border-color: currentcolor;
  font-weight: 600;
}
</style>
